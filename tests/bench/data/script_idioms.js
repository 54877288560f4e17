// SPDX-License-Identifier: GPL-3.0-or-later
// The idioms that bench_idioms.py times. With a call of measureAll() at the end, this is a
// transformer step for any HL7 message, which also runs on OIE.
var text = new Array(10001).join('0123456789'); // 100 KB
var bytes = new java.lang.String(text).getBytes('UTF-8');
var table = new java.util.HashMap(), plain = {}, rows = [];
for (var n = 0; n < 1000; n++) {
    table.put('k' + n, 'v' + n);
    plain['k' + n] = 'v' + n;
    rows.push({id: n, name: 'name' + n * 7919 % 1000});
}
if (typeof globalMap != 'undefined') { // Plain Rhino lacks OIE's API.
    var encoded = String(FileUtil.encode(bytes));
    globalMap.put('plain', plain);
}
var documentText = '<d>' + new Array(501).join('<e c="1"><v>text</v></e>') + '<e c="2"/></d>';
var tree = new XML(documentText);
var idioms = {
    'read a field': function () { return msg['PID']['PID.5']['PID.5.1'].toString(); },
    'write a field': function () { msg['PID']['PID.5']['PID.5.1'] = 'X'; },
    'parse 12 KB of XML': function () { return new XML(documentText); },
    'filter 500 descendants': function () { return tree..e.(@c == '2').length(); },
    'JSON of 1000 rows': function () { return JSON.parse(JSON.stringify(rows)); },
    'regex over 100 KB': function () { return text.replace(/45/g, 'x'); },
    'channelMap put and get': function () { channelMap.put('a', 'b'); return $('a'); },
    'globalMap table lookup': function () { return globalMap.get('plain')['k500']; },
    'DateUtil.convertDate': function () { return DateUtil.convertDate('yyyyMMdd', 'yyyy-MM-dd', '20260102'); },
    'SimpleDateFormat': function () { return new java.text.SimpleDateFormat('yyyyMMddHHmmss').format(new java.util.Date()); },
    'LocalDate parse and format': function () {
        return java.time.LocalDate.parse('20260102', java.time.format.DateTimeFormatter.ofPattern('yyyyMMdd')).plusDays(1).toString();
    },
    'Calendar.add': function () { var c = java.util.Calendar.getInstance(); c.add(java.util.Calendar.DATE, 1); return c.getTime(); },
    'HashMap.get': function () { return table.get('k500'); },
    'iterate 1000 entries': function () { for (var i = table.entrySet().iterator(); i.hasNext();) i.next().getValue(); },
    'ArrayList of 100': function () { var l = new java.util.ArrayList(); for (var i = 0; i < 100; i++) l.add('x'); },
    'StringBuilder of 100': function () { var b = new java.lang.StringBuilder(); for (var i = 0; i < 100; i++) b.append('x'); return b.toString(); },
    'Java replaceAll': function () { return new java.lang.String('(555) 010-0000').replaceAll('[^0-9]', ''); },
    'BigDecimal': function () { return new java.math.BigDecimal('12.345').setScale(2, java.math.RoundingMode.HALF_UP).toString(); },
    'getBytes of 100 KB': function () { return new java.lang.String(text).getBytes('UTF-8'); },
    'Base64 encode 100 KB': function () { return java.util.Base64.getEncoder().encodeToString(bytes); },
    'FileUtil.decode 100 KB': function () { return FileUtil.decode(encoded); },
    'copy 100 KB by streams': function () {
        var from = new java.io.ByteArrayInputStream(bytes), to = new java.io.ByteArrayOutputStream();
        var buffer = java.lang.reflect.Array.newInstance(java.lang.Byte.TYPE, 4096);
        for (var size; (size = from.read(buffer)) > 0;) to.write(buffer, 0, size);
        return to.toByteArray();
    },
    'XmlUtil.toJson of 12 KB': function () { return XmlUtil.toJson(documentText); }
};

// Idioms that public channels use, written without regard to what is fast here.
var segments = ['MSH|^~\\&|LAB|HOSP|EHR|HOSP|20260102030405||ORU^R01|1|P|2.5'], markup = '';
for (n = 1; n <= 30; n++) {
    segments.push('OBX|' + n + '|NM|T' + n * 97 + '^Test  number ' + n + '||' + n + '.5|mg/dL|1-50|N|||F');
    markup += '<OBX><OBX.1><OBX.1.1>' + n + '</OBX.1.1></OBX.1><OBX.3><OBX.3.1>T' + n * 97 + '</OBX.3.1></OBX.3><OBX.5><OBX.5.1>' + n + '.5</OBX.5.1></OBX.5></OBX>';
}
var raw = segments.join('\r'), javaRaw = new java.lang.String(raw);
var results = new XML('<HL7Message>' + markup + '</HL7Message>');
var shortText = new java.lang.String('  Doe^Jane^M  '), rawBytes = javaRaw.getBytes('UTF-8');
var publicIdioms = {
    'split segments and fields': function () {
        return raw.split(/\r\n|\n|\r/).map(function (line) { return line.split('|'); });
    },
    'escape by chained replace': function () {
        return raw.replace(/&/g, '&amp;').replace(/</g, '&lt;').replace(/>/g, '&gt;').replace(/\r/g, '<br/>');
    },
    'format a phone number': function () {
        return '(555) 010-0000'.replace(/\D/g, '').replace(/(\d{3})(\d{3})(\d{4})/, '$1-$2-$3');
    },
    'for each over 30 segments': function () {
        var values = [];
        for each (var obx in results.OBX) values.push(obx['OBX.5']['OBX.5.1'].toString());
        return values.join('~');
    },
    'build 30 segments': function () {
        var made = new XML('<HL7Message/>');
        for (var i = 0; i < 30; i++) {
            var nte = new XML('<NTE/>');
            nte['NTE.1']['NTE.1.1'] = i;
            nte['NTE.3']['NTE.3.1'] = 'line ' + i;
            made.appendChild(nte);
        }
        return made;
    },
    'copy and delete segments': function () {
        var copy = results.copy();
        for (var i = copy.OBX.length() - 1; i >= 0; i -= 2) delete copy.OBX[i];
        return copy;
    },
    'sort 1000 rows': function () {
        return rows.slice().sort(function (a, b) { return a.name < b.name ? -1 : a.name > b.name ? 1 : 0; });
    },
    'age from a JavaScript Date': function () {
        var born = new Date(1970, 0, 15), now = new Date();
        return now.getFullYear() - born.getFullYear() - (now.getMonth() < born.getMonth() ? 1 : 0);
    },
    'convert a time to UTC': function () {
        var from = new java.text.SimpleDateFormat('yyyyMMddHHmmss');
        var to = new java.text.SimpleDateFormat("yyyy-MM-dd'T'HH:mm:ss'Z'");
        from.setTimeZone(java.util.TimeZone.getTimeZone('America/Chicago'));
        to.setTimeZone(java.util.TimeZone.getTimeZone('UTC'));
        return to.format(from.parse('20260102030405'));
    },
    'ZonedDateTime as ISO text': function () {
        return java.time.ZonedDateTime.now(java.time.ZoneId.of('Europe/Berlin')).format(java.time.format.DateTimeFormatter.ISO_OFFSET_DATE_TIME);
    },
    'Integer.parseInt': function () { return java.lang.Integer.parseInt('123456'); },
    'String.format': function () { return java.lang.String.format('%s-%05d', 'MRN', new java.lang.Integer(42)); },
    'Java trim, split and compare': function () { return shortText.trim().split('\\^')[0].toUpperCase().equals('DOE'); },
    'collect matches with exec': function () {
        var found = [], pattern = /\|T(\d+)\^/g;
        for (var match; (match = pattern.exec(raw)) != null;) found.push(match[1]);
        return found;
    },
    'UUID.randomUUID': function () { return java.util.UUID.randomUUID().toString(); },
    'SHA-256 as hex': function () {
        var digest = java.security.MessageDigest.getInstance('SHA-256').digest(rawBytes), hex = '';
        for (var i = 0; i < digest.length; i++) hex += ('0' + (digest[i] & 255).toString(16)).slice(-2);
        return hex;
    },
    'basic authentication header': function () {
        return 'Basic ' + java.util.Base64.getEncoder().encodeToString(new java.lang.String('user:secret').getBytes());
    },
    'read 31 lines': function () {
        var reader = new java.io.BufferedReader(new java.io.StringReader(raw)), count = 0;
        while (reader.readLine() != null) count++;
        return count;
    },
    'HashSet of 30 codes': function () {
        var seen = new java.util.HashSet();
        for (var i = 0; i < 30; i++) if (!seen.contains('T' + i % 20)) seen.add('T' + i % 20);
        return seen.size();
    },
    'HashMap of 10 headers': function () {
        var headers = new java.util.HashMap();
        for (var i = 0; i < 10; i++) headers.put('X-Header-' + i, 'value');
        return headers;
    }
};

// Returns the nanoseconds that this thread has run. Linux updates the figure when a thread sleeps.
function processorTime() {
    java.lang.Thread.sleep(1);
    var reader = new java.io.BufferedReader(new java.io.FileReader('/proc/thread-self/schedstat'));
    var line = String(reader.readLine());
    reader.close();
    return Number(line.split(' ')[0]);
}

// Returns the microseconds of a call in the better of two rounds of about 15 ms.
function measure(idiom) {
    var best = Infinity, calls = 1;
    idiom();
    for (var rounds = 0; rounds < 2;) {
        var start = processorTime();
        for (var i = 0; i < calls; i++) idiom();
        var time = processorTime() - start;
        if (time > 8e6) {
            best = Math.min(best, time / calls / 1000);
            rounds++;
        }
        calls = Math.ceil(calls * Math.min(16, 15e6 / time));
    }
    return best;
}

// Returns JSON with a time or an error for each idiom whose set and name match `only`.
function measureAll(only) {
    var timings = {everyday: {}, 'public': {}}, sets = {everyday: idioms, 'public': publicIdioms};
    for (var set in sets) {
        for (var name in sets[set]) {
            try {
                if (new RegExp(only).test(set + ' ' + name)) timings[set][name] = measure(sets[set][name]);
            } catch (error) {
                timings[set][name] = String(error);
            }
        }
    }
    return JSON.stringify(timings);
}
