// Every document on A4; margins and sizes after 05-HD/VPTW. All text comes as data.
#let doc = json(bytes(sys.inputs.document))
#set document(title: doc.title + " " + doc.subject)
#set page(
  paper: "a4",
  margin: (top: 20mm, bottom: 20mm, left: 30mm, right: 15mm),
  header: context if counter(page).get().first() > 1 {
    align(center, text(size: 13pt, counter(page).display()))
  },
  footer: align(center, text(size: 8pt, fill: luma(70), doc.footer)),
)
#set text(font: "Tinos", size: 14pt, lang: "vi", hyphenate: false, fallback: false)
#set par(justify: true, leading: 0.62em, spacing: 0.75em)
#let lines(words) = words.split("\n").join(linebreak())
#let left-margin = 10mm
#let sign(signature) = align(center, {
  set par(justify: false)
  for line in signature.lines {
    text(weight: "bold", line)
    linebreak()
  }
  v(20mm)
  text(weight: "bold", signature.name)
})
#let block-table(found) = {
  set text(size: 11pt)
  set par(justify: false, leading: 0.5em)
  table(
    columns: found.weights.map(weight => weight * 1fr),
    stroke: 0.5pt,
    inset: (x: 1.5mm, y: 1.8mm),
    table.header(..found.head.map(cell => text(weight: "bold", cell))),
    ..found.rows.flatten().map(lines),
  )
}
#let shown(part) = {
  if part.type == "table" { return block-table(part) }
  par(first-line-indent: (amount: left-margin, all: true), {
    if part.type == "heading" { text(weight: "bold", part.text) } else {
      for run in part.runs {
        if run.bold { text(weight: "bold", lines(run.text)) } else { lines(run.text) }
      }
    }
  })
}

#grid(
  columns: (1fr, 1.15fr),
  column-gutter: 6mm,
  align(center, {
    set par(justify: false)
    text(size: 13pt, doc.superior)
    linebreak()
    text(size: 13pt, weight: "bold", doc.issuer)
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
      text(style: "italic", doc.place_date)
    }
  }),
)
#v(6mm)
#align(center, {
  set par(justify: false)
  text(size: 16pt, weight: "bold", doc.title)
  linebreak()
  text(weight: "bold", doc.subject)
  if doc.place_date != "" {
    linebreak()
    text[\-\-\-\-\-]
  }
})
#v(3mm)
#if doc.addressee != "" {
  align(center, text(style: "italic", doc.addressee))
  v(2mm)
}
// What is sealed keeps its bytes, for the committee makes it anew and compares.
#let sealed = doc.kind in ("minutes", "report", "addendum")
#for part in doc.blocks.slice(0, -1) {
  if part.type == "heading" and doc.kind == "decision" {
    set par(justify: false)
    block(sticky: true, width: 100%, spacing: 1.2em, align(center, text(weight: "bold", part.text)))
  } else if part.type == "heading" and not sealed { block(sticky: true, shown(part)) } else { shown(part) }
}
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
      for line in doc.recipients.slice(1) { linebreak(); line }
    } else if doc.left != none { sign(doc.left) },
    sign(doc.right),
  )
})
