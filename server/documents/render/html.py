"""Renders a document as one HTML page: all text escaped, and no scripts, images or links."""

from html import escape

from server.base.texts import say, wording_before
from server.session.minutes.document import (
    Aside,
    Block,
    Document,
    Heading,
    Paragraph,
    Run,
    Signature,
    Table,
)

STYLE = """
body{max-width:46em;margin:2em auto;padding:0 1em;font:1.15rem/1.5 Tinos,"Times New Roman",serif;
color:#000;background:#fff}
header{display:flex;justify-content:space-between;gap:2em;text-align:center}
header p,.signatures p{margin:0}.party{border-bottom:1px solid}.number{white-space:pre}
h1{font-size:1.3rem;text-align:center;margin:1.5em 0 0}
.subject{text-align:center;font-weight:bold;margin:0 0 1.2em}
h2{font-size:1.15rem;margin:1em 0 .3em}.body p{text-indent:2em;text-align:justify;margin:.4em 0}
table{border-collapse:collapse;width:100%;font-size:1rem}
th,td{border:1px solid;padding:.3em .4em;text-align:left;vertical-align:top}
.signatures{display:flex;justify-content:space-between;gap:2em;margin-top:2em;text-align:center}
.signatures .name{margin-top:4em;font-weight:bold}.recipients{text-align:left;font-size:.9rem}
footer{margin-top:3em;font-size:.8rem;color:#444}
"""
WRAP_LONG_RUNS = "body{overflow-wrap:break-word}td,header,.signatures{overflow-wrap:anywhere}\n"
FROM_WORDING_4 = """h2 em{font-weight:normal}.centred{text-align:center}.centred em{display:block}
table{margin:.6em 0}.annex{margin-top:3em;border-top:1px solid;break-before:page}
"""
ASIDE = """.later{border:2px solid;margin:1.2em 0;padding:0 .8em .4em}.later h2{text-align:center}
.body .later p{text-indent:0;text-align:left;font-style:italic}.later strong{font-style:normal}
"""


def render_html(document: Document) -> bytes:
    """Renders the document as UTF-8 HTML; the same document always gives the same bytes."""
    title = escape(f"{document.title} {document.subject}")
    date = f"<p><em>{escape(document.place_date)}</em></p>" if document.place_date else ""
    head = (
        f"<header><div><p>{escape(document.superior)}</p>"
        f"<p><strong>{escape(document.issuer)}</strong></p><p>*</p>"
        f'<p class="number">{escape(document.number)}</p></div>'
        f'<div><p class="party"><strong>{escape(say("reports.party"))}</strong></p>{date}</div>'
        "</header>"
    )
    addressee = f"<p>{escape(document.addressee)}</p>" if document.addressee else ""
    # Wording 2 added the wrapping of long runs of characters.
    style = STYLE if wording_before(2) else STYLE + WRAP_LONG_RUNS
    if any(isinstance(block, Aside) for block in document.blocks):
        style += ASIDE
    # Wording 4 added the styles of the annex and of centred text.
    style += "" if wording_before(4) else FROM_WORDING_4
    annex = "\n".join(map(_block, document.annex))
    annex = annex and f'<section class="body annex">\n{annex}\n</section>\n'
    page = (
        f'<!doctype html>\n<html lang="vi">\n<head>\n<meta charset="utf-8">\n'
        f'<meta name="viewport" content="width=device-width">\n<title>{title}</title>\n'
        f"<style>{style}</style>\n</head>\n<body>\n{head}\n"
        f"<h1>{escape(document.title)}</h1>\n"
        f'<p class="subject">{escape(document.subject)}</p>\n<div class="body">\n{addressee}\n'
        + "\n".join(map(_block, document.blocks))
        + f"\n</div>\n{_signatures(document)}\n{annex}"
        f"<footer>{escape(document.footer)}</footer>\n"
        "</body>\n</html>\n"
    )
    return page.encode()


def _block(block: Block) -> str:
    match block:
        case Paragraph(runs):
            return f"<p>{''.join(map(_run, runs))}</p>"
        case Heading(words, note, centred):
            tag = '<h2 class="centred">' if centred else "<h2>"
            return f"{tag}{escape(words)}{note and f' <em>{escape(note)}</em>'}</h2>"
        case Aside(heading, paragraphs):
            inner = _block(Heading(heading)) + "".join(map(_block, paragraphs))
            return f'<section class="later">{inner}</section>'
        case Table(_, (), rows):
            return f"<table>{''.join(_merged_row(block, y) for y in range(len(rows)))}</table>"
        case Table(_, head, rows):
            heads = "".join(f"<th>{escape(cell)}</th>" for cell in head)
            body = "".join(
                "<tr>" + "".join(f"<td>{_text(cell)}</td>" for cell in row) + "</tr>"
                for row in rows
            )
            return f"<table><thead><tr>{heads}</tr></thead><tbody>{body}</tbody></table>"


def _run(run: Run) -> str:
    tag = "strong" if run.bold else "em" if run.italic else ""
    return f"<{tag}>{_text(run.text)}</{tag}>" if tag else _text(run.text)


def _merged_row(table: Table, y: int) -> str:
    cells = (
        f'<td colspan="{width}" rowspan="{len(rows)}">{_text(table.rows[y][x])}</td>'
        for x, width, rows in table.cells(y)
        if y == rows[0]
    )
    return f"<tr>{''.join(cells)}</tr>"


def _text(words: str) -> str:
    return escape(words).replace("\n", "<br>")


def _signatures(document: Document) -> str:
    left = _signature(document.left) if document.left else ""
    if document.recipients:
        lines = "".join(f"<p>{escape(line)}</p>" for line in document.recipients)
        left = f'<div class="recipients">{lines}</div>'
    return f'<div class="signatures">{left}{_signature(document.right)}</div>'


def _signature(signature: Signature) -> str:
    lines = "".join(f"<p><strong>{escape(line)}</strong></p>" for line in signature.lines)
    return f'<div>{lines}<p class="name">{escape(signature.name)}</p></div>'
