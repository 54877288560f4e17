# SPDX-License-Identifier: GPL-3.0-or-later
millrace_add_module(millrace_connector_dicom
    DEPENDS
        millrace_connector_support
        millrace_datatype
        millrace_net
    SOURCES
        associate_pdu.cpp
        dicom_association.cpp
        dicom_listener.cpp
        dicom_object.cpp
        dicom_sender.cpp
        dicom_settings.cpp
        dimse_message.cpp
        storage_commitment.cpp
)
