// Draws the page's Mermaid blocks. Only a page that has one loads the library.
const blocks = document.querySelectorAll('.highlight-mermaid');

async function draw() {
  mermaid.initialize({ startOnLoad: false, theme: 'neutral' });
  for (const [index, block] of blocks.entries()) {
    const { svg } = await mermaid.render(`diagram-${index}`, block.textContent);
    block.className = 'diagram';
    block.innerHTML = svg;
  }
}

if (blocks.length > 0) {
  const script = document.createElement('script');
  script.src = new URL('mermaid.tiny.js', import.meta.url);
  script.addEventListener('load', draw);
  document.head.append(script);
}
