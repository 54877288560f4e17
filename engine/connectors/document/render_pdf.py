# SPDX-License-Identifier: GPL-3.0-or-later
"""Converts one document to PDF with WeasyPrint 57 or later. The engine contains and runs this file.

Standard input has a JSON object. `width`, `height` and `margin` describe the default page, in points.
`password` may be empty. `nodes` lists the document: [name, attributes] starts an element, null ends
one, and a string is text. With empty input, this only checks that the libraries are installed.

Standard output receives the PDF or, with EX_DATAERR or EX_UNAVAILABLE, the reason for failure.
"""

import base64
import collections
import importlib.util
import io
import json
import os
import resource
import secrets
import signal
import subprocess
import sys
import unicodedata
import urllib.parse
from xml.etree.ElementTree import TreeBuilder

PACKAGES = {"weasyprint": "weasyprint", "pikepdf": "python3-pikepdf"}
# With these styles, a box continues on the next page.
IN_FLOW = (
    "; float: none !important; position: static !important"
    "; height: auto !important; max-height: none !important; table-layout: auto !important"
)
AS_BLOCK = "; display: block !important"
GAPS = ("gap", "column-gap", "grid-gap", "grid-column-gap")


class Refusal(Exception):
    """The document is at fault."""


class Unavailable(Exception):
    """The installation is at fault."""


def limit_resources():
    # A core file would contain the message.
    for kind, value in [
        (resource.RLIMIT_CORE, 0),
        (resource.RLIMIT_CPU, 120),
        (resource.RLIMIT_FSIZE, 256 << 20),
        (resource.RLIMIT_DATA, 1 << 30),
    ]:
        soft, hard = resource.getrlimit(kind)
        if soft == resource.RLIM_INFINITY or value < soft:
            resource.setrlimit(kind, (value, hard))
    signal.signal(signal.SIGXFSZ, signal.SIG_DFL)
    # fontTools can import NumPy, which would reserve memory for a thread on each processor.
    os.environ["OPENBLAS_NUM_THREADS"] = "1"


def check_installation():
    missing = [name for module, name in PACKAGES.items() if not importlib.util.find_spec(module)]
    if missing:
        # Unless python3-munkres is named too, apt installs SciPy and a C++ compiler for WeasyPrint.
        also = ", with python3-munkres" if "weasyprint" in missing else ""
        raise Unavailable(
            f"to write PDF files, install {' and '.join(missing)}{also}, "
            "or set MILLRACE_PYTHON to a Python that has WeasyPrint and pikepdf"
        )


class EmbeddedImages:
    """The only way for WeasyPrint to load anything: raster images in data: URLs."""

    def __init__(self):
        self.has_refused = False

    def __call__(self, url):
        from PIL import Image

        try:
            if not url.startswith("data:"):
                raise ValueError
            content = base64.b64decode(urllib.parse.unquote_to_bytes(url.split(",", 1)[1]) + b"==")
            # Other formats, such as SVG and EPS, can refer to files.
            with Image.open(io.BytesIO(content), formats=["PNG", "JPEG", "GIF", "BMP"]) as image:
                image.load()
                return {"string": content, "mime_type": image.get_format_mimetype()}
        except Exception:
            self.has_refused = True  # WeasyPrint would go on without it.
            raise

    def check(self):
        if self.has_refused:
            raise Refusal(
                "an image is not PNG, JPEG, GIF or BMP, or a style refers to a file or URL"
            )


def element_tree(nodes):
    builder, names = TreeBuilder(), []
    for node in nodes:
        if node is None:
            builder.end(names.pop())
        elif isinstance(node, str):
            builder.data(node)
        else:
            names.append(node[0])
            builder.start(*node)
    return builder.close()


def emulate_grid():
    """Makes each item of a grid a block. WeasyPrint before 62 would join those that are inline."""
    from weasyprint.css.validation.properties import PROPERTIES
    from weasyprint.formatting_structure import boxes, build

    display, flex_children = PROPERTIES["display"], build.flex_children

    def display_or_grid(tokens):
        names = {token.lower_value for token in tokens if token.type == "ident"}
        return ("block", "grid") if names & {"grid", "inline-grid"} else display(tokens)

    def items(box, children):
        if box.style["display"] != ("block", "grid"):
            return flex_children(box, children)
        return [
            (
                boxes.BlockBox.anonymous_from(box, [child])
                if isinstance(child, boxes.InlineLevelBox)
                else child
            )
            for child in children
            if not isinstance(child, boxes.TextBox) or child.text.strip(" ")
        ]

    display_or_grid.wants_base_url = False
    PROPERTIES["display"], build.flex_children = display_or_grid, items
    build.BOX_TYPE_FROM_DISPLAY["block", "grid"] = boxes.BlockBox


def emulate_flex_gap():
    """Turns the gap of a flex row into margins of its items. WeasyPrint before 65 ignores it."""
    import tinycss2
    from weasyprint import css
    from weasyprint.formatting_structure import build

    preprocess, flex_children = css.preprocess_declarations, build.flex_children

    def with_column_gaps(declarations):
        for each in declarations:
            if each.type == "declaration" and each.lower_name in GAPS:
                values = [
                    t.serialize() for t in each.value if t.type not in ("whitespace", "comment")
                ]
                # The first remains if WeasyPrint cannot read the second, such as calc().
                for value in "1em", *values[-1:]:
                    yield tinycss2.parse_one_declaration(
                        f"column-gap: {value}" + " !important" * each.important
                    )
            yield each

    def items(box, children):
        children, style = flex_children(box, children), box.style
        is_row = style["display"][-1] == "flex" and style["flex_direction"].startswith("row")
        has_gap = "column_gap" in getattr(style, "cascaded", ()) and style["column_gap"] != "normal"
        if is_row and has_gap and len(children) > 1:
            gap = style["column_gap"]
            if hasattr(gap, "unit"):  # It is a number in 57.
                gap = gap.value if gap.unit == "px" else style["font_size"]
            for child in children:
                child.style = child.style.copy()
                # Half on each side is right for any order and direction.
                for side in "margin_left", "margin_right":
                    margin = child.style[side]
                    if margin != "auto" and margin.unit == "px":
                        child.style[side] = margin._replace(value=margin.value + gap / 2)
        return children

    css.preprocess_declarations = lambda url, declarations, *rest: preprocess(
        url, with_column_gaps(declarations), *rest
    )
    build.flex_children = items


def emulate_missing_features():
    import weasyprint

    version = int(weasyprint.__version__.split(".")[0])
    if version < 62:
        emulate_grid()
    if version < 65:
        emulate_flex_gap()


def lay_out(root, page, images):
    """Returns the document, and what its pages lack; see Inventory.missing()."""
    import cssselect2
    import weasyprint
    from weasyprint.formatting_structure.build import build_formatting_structure
    from weasyprint.text.fonts import FontConfiguration

    class InstalledFonts(FontConfiguration):
        def add_font_face(self, *arguments):
            pass

    inventory = Inventory()

    def build_boxes(*arguments):
        box = build_formatting_structure(*arguments)
        inventory.add(box)
        return box

    weasyprint.document.build_formatting_structure = build_boxes
    # Without a base, a relative URL would be dropped instead of refused.
    html = weasyprint.HTML(string="", base_url="file:///", url_fetcher=images)
    # The template is XML. An HTML parser would move text, for example out of a table.
    html.etree_element = root
    html.wrapper_element = cssselect2.ElementWrapper.from_html_root(root)
    document = html.render(
        stylesheets=[weasyprint.CSS(string=page)],
        presentational_hints=True,
        font_config=InstalledFonts(),
    )
    return document, inventory.missing(document)


def print_once(root, group):
    """Turns the header or footer of a table into ordinary rows, which can cross pages."""
    group.set("style", group.get("style", "") + "; display: table-row-group !important")
    table = next(element for element in root.iter() if group in element)
    table.remove(group)
    table.insert(0 if group.tag == "thead" else len(table), group)


def complete_layout(request, images):
    root = element_tree(request["nodes"])
    page = "@page {{ size: {width}pt {height}pt; margin: {margin}pt }}".format(**request)
    changed, unrepeated = set(), set()
    while True:
        document, missing = lay_out(root, page, images)
        if not missing:
            return document
        # Changing one box can push its neighbor over the end of a page.
        if changed.issuperset(missing):
            groups = [e for e in missing if e.tag in ("thead", "tfoot") and e not in unrepeated]
            if not groups:
                raise Refusal(f"the text of a <{list(missing)[-1].tag}> does not fit on the pages")
            unrepeated.update(groups)
            for group in groups:
                print_once(root, group)
        changed.update(missing)
        for element, as_block in missing.items():
            element.set("style", element.get("style", "") + IN_FLOW + AS_BLOCK * as_block)


def count_letters(box):
    return sum(map(str.isalnum, box.text))


def must_become_block(box):
    """Returns whether IN_FLOW alone would leave a box within a line."""
    display = box.style["display"]
    if display[-1] in ("flex", "grid"):
        return False  # A block would join its items.
    return not box.is_in_normal_flow() or display in [("inline", "flow-root"), ("inline", "table")]


class Inventory:
    """The text before layout.

    WeasyPrint drops the end of some boxes that cross the end of a page, and prints that of others
    over the text of the next page.
    """

    def __init__(self):
        self.letters, self.containers = collections.Counter(), {}

    def add(self, box, containers=()):
        style = box.style
        if style["overflow"] in ("auto", "scroll"):
            style["overflow"] = "visible"  # Paper does not scroll.
        has_height = style["height"] != "auto" or style["max_height"].value != float("inf")
        if box.is_running() or (style["overflow"] != "visible" and has_height):
            return
        if not hasattr(box, "text"):
            for child in getattr(box, "children", ()):
                self.add(child, (*containers, (box.element, must_become_block(box))))
        elif (
            style["visibility"] == "visible" and style["font_size"] and "::" not in box.element_tag
        ):
            self.letters[box.element] += count_letters(box)
            self.containers[box.element] = containers

    def missing(self, document):
        """Maps the elements around lost text to their must_become_block()."""
        shown, begun = collections.Counter(), set()
        for page in document.pages:
            texts = list(visible_texts(page._page_box))
            apart = list(out_of_flow(page._page_box))
            overprinted = {
                text
                for box in apart
                if box.element in begun
                for text, _ in visible_texts(box)
                if any(overlap(text, other) for other, _ in texts if other is not text)
            }
            begun.update(box.element for box in apart)
            for box, is_placed in texts:
                if (box.position_y < page.height or not is_placed) and box not in overprinted:
                    shown[box.element] += count_letters(box)
        elements = collections.defaultdict(bool)
        for incomplete in self.letters - shown:
            for element, as_block in self.containers[incomplete]:
                elements[element] |= as_block
        return elements


def visible_texts(box, is_placed=True):
    """Yields each run of text, and whether it is neither clipped nor transformed."""
    style = box.style
    is_placed = is_placed and style["overflow"] == "visible" and not style["transform"]
    if hasattr(box, "text") and style["visibility"] == "visible" and box.text.strip():
        yield box, is_placed
    for child in getattr(box, "children", ()):
        yield from visible_texts(child, is_placed)


def out_of_flow(box):
    if not box.is_in_normal_flow():
        yield box
    for child in getattr(box, "children", ()):
        yield from out_of_flow(child)


def overlap(a, b):
    """Returns whether two runs of text share more than the edges of their letters."""
    shared = min(a.position_x + a.width, b.position_x + b.width) - max(a.position_x, b.position_x)
    size = a.style["font_size"]
    return shared > size / 4 and abs(a.position_y - b.position_y) < size * 3 / 4


def check_glyphs(document):
    codes = {
        ord(character)
        for page in document.pages
        for box, _ in visible_texts(page._page_box)
        for character in box.text
        if not character.isascii() and unicodedata.category(character)[0] in "LNPS"
    }
    if not codes:
        return
    fonts = subprocess.run(["fc-list", "--format=%{charset} "], capture_output=True, check=True)
    for span in set(fonts.stdout.split()):
        first, _, last = span.partition(b"-")
        covered = range(int(first, 16), int(last or first, 16) + 1)
        codes = {code for code in codes if code not in covered}
    if codes:
        raise Refusal(f"no installed font has the character U+{min(codes):04X}")


def enlarge_pages(document):
    """Enlarges all pages until no text is beyond an edge, and returns the factor."""
    factor = 1
    for page in document.pages:
        for box, is_placed in visible_texts(page._page_box):
            if not is_placed:
                continue
            for start, length, limit, margin in [
                (box.position_x, box.width, page.width, page._page_box.margin_right),
                (box.position_y, box.height, page.height, page._page_box.margin_bottom),
            ]:
                if start + length > limit + box.style["font_size"] / 4:  # Less cuts no letter.
                    factor = max(factor, (start + length + margin) / limit)
    for page in document.pages:
        page.width *= factor
        page.height *= factor
    return factor


def encrypted(pdf, password):
    import pikepdf

    allowed = pikepdf.Permissions(
        modify_annotation=False, modify_assembly=False, modify_form=False, modify_other=False
    )
    encryption = pikepdf.Encryption(user=password, owner=secrets.token_hex(), R=6, allow=allowed)
    output = io.BytesIO()
    with pikepdf.open(io.BytesIO(pdf)) as file:
        file.save(output, encryption=encryption)
    return output.getvalue()


def convert(request):
    emulate_missing_features()
    images = EmbeddedImages()
    document = complete_layout(request, images)
    check_glyphs(document)
    pdf = document.write_pdf(zoom=1 / enlarge_pages(document))
    images.check()
    return encrypted(pdf, request["password"]) if request["password"] else pdf


def outcome():
    """Returns the exit code and the output."""
    try:
        check_installation()
        request = sys.stdin.buffer.read()
        return os.EX_OK, convert(json.loads(request)) if request else b""
    except Refusal as refusal:
        return os.EX_DATAERR, str(refusal).encode()
    except (MemoryError, RecursionError):
        return os.EX_DATAERR, b"the document is too large or complex"
    except Unavailable as reason:
        return os.EX_UNAVAILABLE, str(reason).encode()
    except (ImportError, OSError, subprocess.SubprocessError) as error:
        return os.EX_UNAVAILABLE, f"WeasyPrint cannot run: {error}".encode(errors="replace")
    except Exception as error:
        # Its text may quote the document.
        return os.EX_DATAERR, f"WeasyPrint failed with {type(error).__name__}".encode()


if __name__ == "__main__":
    limit_resources()
    # WeasyPrint prints some of its warnings.
    result, sys.stdout = sys.stdout.buffer, sys.stderr
    code, output = outcome()
    result.write(output)
    result.flush()
    sys.exit(code)
