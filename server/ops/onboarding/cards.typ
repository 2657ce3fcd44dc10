// Invitation cards to cut out. All text comes as data; a card's code is a picture of our own.
#import "fit.typ": faces, fit, kerning
#let data = json(bytes(sys.inputs.document))
#set text(font: faces, kerning: kerning, size: 11pt, lang: "vi", hyphenate: false, fallback: false)
#set par(leading: 0.5em, spacing: 0.8em)
#let card(one) = {
  text(size: 14pt, weight: "bold", fit(one.name, 87mm))
  linebreak()
  fit(one.where, 87mm)
  grid(
    columns: (38mm, 1fr),
    column-gutter: 2mm,
    align: horizon,
    image(bytes(one.code), format: "svg", width: 38mm),
    {
      par(data.steps)
      par(text(weight: "bold", one.number))
      par(text(size: 10pt, one.until + " " + data.keep))
    },
  )
}
#for group in data.groups {
  page(
    paper: "a4",
    margin: (x: 10mm, top: 18mm, bottom: 10mm),
    header: fit(group.title, 190mm),
    grid(
      columns: (1fr, 1fr),
      rows: 67mm,
      inset: 4mm,
      stroke: (thickness: 0.4pt, dash: "dashed"),
      ..group.cards.map(one => grid.cell(breakable: false, card(one))),
    ),
  )
}
