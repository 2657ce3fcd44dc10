// Sets people's text: wraps runs that are wider than their column, and places combining marks.
// `offsets` are those of `mark_offsets` in glyphs.py; none for documents before wording 2.
#let offsets = json(bytes(sys.inputs.fitting))
#let faces = if offsets == none { "Tinos" } else { ("Tinos", "Chibo Symbols") }
// Tinos kerns some pairs (’’) so tightly that the check takes them for overprinted.
#let kerning = offsets == none

#let marked(letter) = context {
  let face = if text.weight == "bold" { "Tinos-Bold" } else if text.style == "italic" { "Tinos-Italic" } else { "Tinos" }
  let (base, ..marks) = letter.codepoints()
  box({
    base
    for (mark, (across, up)) in marks.zip(offsets.at(letter).at(face)) {
      place(top + left, dx: across * 1em, dy: -up * 1em, mark)
    }
  })
}

#let one-letter = regex("(?s).[\u{300}-\u{36f}]*")
// A line may break between any two boxes, and never within one.
#let word(typed, width) = context {
  let letters = typed.matches(one-letter).map(found => found.text)
  let parts = letters.map(letter => if letter in offsets { marked(letter) } else if letter == "·" { box(letter) } else { letter })
  if measure(typed).width > width { parts.map(box).join() } else if parts != letters { box(parts.join()) } else { typed }
}

// A word that is long, has marks, or has two middle dots, which typst would squeeze as Chinese
// punctuation; or signs between spaces, before which no line may break.
#let special = regex("(?<word>\S*(?:[\u{300}-\u{36f}]|··)\S*|[\S\u{a0}]{7,})|(?:[^\p{L}\p{N}\s]{1,6} ){4,}")
#let fit(words, width) = {
  if offsets == none { return words }
  let done = 0
  for found in words.matches(special) {
    [#words.slice(done, found.start)]
    if found.captures.first() != none { word(found.text, width) } else {
      found.text.split(" ").slice(0, -1).map(sign => box(sign) + " ").join()
    }
    done = found.end
  }
  [#words.slice(done)]
}
