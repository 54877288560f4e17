// SPDX-License-Identifier: GPL-3.0-or-later
// DICOMUtil, which merges a DICOM message with the pixel data in its attachments. Loaded on first
// use by runtime.js.
(function(kit) {
'use strict';

const {native, javaException} = kit;
const {Array, Object, String} = kit.builtIns;
const {javaString} = native;
const {AttachmentUtil} = kit.attachments;

const bytesOf = (base64) => native.decodeBase64(native.bytes(String(base64)));
// The header is the encoded content if there is any, otherwise the raw content.
const headerOf = (message) => [message.getEncoded(), message.getRaw()].find(
    (content) => content !== null && String(content.getDataType()) === 'DICOM'
        && content.getContent() !== null);
const merged = (header, pieces) => javaString(native.joinPixelData(String(header), pieces));
// The attachments of a very large object are merged only by the channel.
const isStreamed = (attachment) => /^DICOM (file|pixel data)$/.test(attachment.getType());
const contentsOf = (attachments) => Array.from(attachments, (attachment) => {
    if (isStreamed(attachment))
        throw javaException('java.io.IOException', 'Use getDICOMRawData() for a streamed object');
    return attachment.getContent();
});
// Fragments have ids that sort in their order.
const piecesIn = (attachments) =>
    attachments.filter((attachment) => String(attachment.getType()) === 'DICOM')
        .sort((a, b) => (String(a.getId()) < String(b.getId()) ? -1 : 1));

const mergeHeaderAttachments = (message, attachments) => {
    const header = headerOf(message);
    return header === undefined ? javaString('')
                                : merged(header.getContent(), contentsOf(attachments));
};
const getDICOMRawData = (message) => {
    const attachments = Array.from(AttachmentUtil.getMessageAttachments(message));
    if (attachments.some(isStreamed))
        return AttachmentUtil.reAttachMessage('${DICOMMESSAGE}', message);
    const pieces = piecesIn(attachments);
    return pieces.length > 0 ? mergeHeaderAttachments(message, pieces) : message.getRawData();
};
const getDICOMRawBytes = (message) => bytesOf(getDICOMRawData(message));

const DICOMUtil = Object.freeze({
    getDICOMRawData,
    getDICOMRawBytes,
    getDICOMMessage: getDICOMRawBytes,
    mergeHeaderAttachments,
    // (byte[], list of byte[])
    mergeHeaderPixelData: (header, images) =>
        merged(native.textOfBytes(native.encodeMime(header)), Array.from(images)),
    // Defaults to 1 if the file has no frame count.
    getSliceCount: (message) => {
        const header = headerOf(message);
        if (header === undefined)
            throw javaException('java.io.IOException', 'The message is not DICOM');
        return native.frameCount(String(header.getContent()));
    },
});

return {DICOMUtil};
})
