// Every document on A4; margins and sizes after 05-HD/VPTW. All text comes as data.
#import "fit.typ": faces, fit, kerning
#let doc = json(bytes(sys.inputs.document))
#set document(title: doc.title + " " + doc.subject)
#set page(
  paper: "a4",
  margin: (top: 20mm, bottom: 20mm, left: 30mm, right: 15mm),
  header: context if counter(page).get().first() > 1 {
    align(center, text(size: 13pt, counter(page).display()))
  },
  footer: align(center, text(size: 8pt, fill: luma(70), fit(doc.footer, 165mm))),
)
#set text(font: faces, kerning: kerning, size: 14pt, lang: "vi", hyphenate: false, fallback: false)
#set par(justify: true, leading: 0.62em, spacing: 0.75em)
#let lines(words, width: 155mm) = words.split("\n").map(line => fit(line, width)).join(linebreak())
#let column(words) = fit(words, 73mm)
#let left-margin = 10mm
#let sign(signature) = align(center, {
  set par(justify: false)
  for line in signature.lines {
    text(weight: "bold", column(line))
    linebreak()
  }
  v(20mm)
  text(weight: "bold", column(signature.name))
})
#let block-table(found) = {
  set text(size: 11pt)
  set par(justify: false, leading: 0.5em)
  let widths = found.weights.map(weight => 165mm * weight / found.weights.sum() - 2mm)
  table(
    columns: found.weights.map(weight => weight * 1fr),
    stroke: 0.5pt,
    inset: (x: 1.5mm, y: 1.8mm),
    table.header(..found.head.zip(widths).map(((cell, width)) => text(weight: "bold", fit(cell, width)))),
    ..found.rows.map(row => row.zip(widths).map(((cell, width)) => lines(cell, width: width))).flatten(),
  )
}
// A cell that is merged downwards only loses its inner rules, so the text is still set row by row.
#let merged-table(found) = {
  set text(size: 11pt)
  set par(justify: false, leading: 0.5em)
  table(
    columns: found.weights.map(weight => weight * 1fr),
    stroke: none,
    inset: (x: 1.5mm, y: 1.8mm),
    ..found.cells.map(((words, at, span, first, last)) => table.cell(
      colspan: span,
      stroke: (x: 0.5pt, top: if first { 0.5pt }, bottom: if last { 0.5pt }),
      lines(words, width: 165mm * found.weights.slice(at, count: span).sum() / found.weights.sum() - 2mm),
    )),
  )
}
#let aside(found) = block(above: 1.2em, below: 1.2em, {
  set text(size: 13pt)
  set par(justify: false, leading: 0.5em)
  let italic-or-bold(run) = if run.bold { text(weight: "bold", lines(run.text)) } else { text(style: "italic", lines(run.text)) }
  table(
    columns: 1fr,
    stroke: (_, y) => (x: 1pt, y: if y == 0 { 1pt } else { none }),
    inset: (x: 3mm, y: 2mm),
    table.header(align(center, text(weight: "bold", found.heading)), table.hline(stroke: 1pt)),
    ..found.paragraphs.map(one => one.runs.map(italic-or-bold).join()),
    table.hline(stroke: 1pt),
  )
})
#let shown(part) = {
  if part.type == "aside" { return aside(part) }
  if part.type == "merged" { return merged-table(part) }
  if part.type == "table" { return block-table(part) }
  if part.at("centred", default: false) {
    return block(width: 100%, inset: (y: 2mm), align(center, {
      set par(justify: false)
      text(size: 14pt, weight: "bold", fit(part.text, 165mm))
      if part.note != "" { linebreak(); text(style: "italic", part.note) }
    }))
  }
  par(first-line-indent: (amount: left-margin, all: true), {
    if part.type == "heading" {
      text(weight: "bold", fit(part.text, 155mm))
      if part.note != "" { text(style: "italic", " " + part.note) }
    } else {
      for run in part.runs {
        if run.bold { text(weight: "bold", lines(run.text)) } else if run.italic {
          text(style: "italic", lines(run.text))
        } else { lines(run.text) }
      }
    }
  })
}

#grid(
  columns: (1fr, 1.15fr),
  column-gutter: 6mm,
  align(center, {
    set par(justify: false)
    text(size: 13pt, column(doc.superior))
    linebreak()
    text(size: 13pt, weight: "bold", column(doc.issuer))
    linebreak()
    text(size: 13pt)[\*]
    linebreak()
    text(size: 13pt, doc.number)
  }),
  align(center, {
    set par(justify: false)
    box(stroke: (bottom: 0.7pt), outset: (bottom: 3pt), text(size: 14pt, weight: "bold", doc.party))
    if doc.place_date != "" {
      v(2mm, weak: false)
      text(style: "italic", column(doc.place_date))
    }
  }),
)
#v(6mm)
#align(center, {
  set par(justify: false)
  text(size: 16pt, weight: "bold", doc.title)
  linebreak()
  text(weight: "bold", fit(doc.subject, 165mm))
  if doc.place_date != "" {
    linebreak()
    text[\-\-\-\-\-]
  }
})
#v(3mm)
#if doc.addressee != "" {
  align(center, text(style: "italic", fit(doc.addressee, 165mm)))
  v(2mm)
}
// What is sealed keeps its bytes, for the committee makes it anew and compares.
#let sealed = doc.kind in ("minutes", "report", "addendum")
#let flow(parts) = for (part, next) in parts.zip(parts.slice(1)) {
  let introduces = part.type == "paragraph" and (part.leads_in or next.type == "table")
  if part.type == "heading" and doc.kind == "decision" {
    set par(justify: false)
    block(sticky: true, width: 100%, spacing: 1.2em, align(center, text(weight: "bold", fit(part.text, 165mm))))
  } else if doc.keep_with_next and (part.type == "heading" or introduces) {
    block(sticky: true, width: 100%, above: if introduces { 0.75em } else { 1.1em }, shown(part))
  } else if part.type == "heading" and not sealed { block(sticky: true, shown(part)) } else { shown(part) }
}
#flow(doc.blocks)
// The last paragraph stays with the signatures: a page of signatures alone proves nothing.
#block(breakable: false, width: 100%, {
  shown(doc.blocks.last())
  v(8mm)
  grid(
    columns: (1fr, 1fr),
    column-gutter: 6mm,
    if doc.recipients.len() > 0 {
      set text(size: 12pt)
      set par(justify: false)
      underline(text(weight: "bold", style: "italic", doc.recipients.first()))
      for line in doc.recipients.slice(1) { linebreak(); column(line) }
    } else if doc.left != none { sign(doc.left) },
    sign(doc.right),
  )
})
#if doc.annex.len() > 0 {
  pagebreak()
  set text(size: 12pt)
  flow(doc.annex)
  // Leaves room for a signature that a program puts at the foot of the last page.
  let codes = doc.annex.last()
  if codes.rows.len() > 12 { shown(codes) } else { block(breakable: false, inset: (bottom: 35mm), shown(codes)) }
}
