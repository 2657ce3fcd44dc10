// Turns a page of docs/guide into a module with its title and HTML, so that the product serves the
// same guide as the repository shows. Its pictures become assets of the build.
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Marked } from 'marked';

/** `Đảng phí` and GitHub's `đảng-phí` both give `dang-phi`. */
const anchorOf = (words) =>
  words
    .toLowerCase()
    .replaceAll('đ', 'd')
    .normalize('NFD')
    .replace(/[^a-z\d -]/g, '')
    .replaceAll(' ', '-');

function addressOf(href) {
  const [file, anchor] = decodeURIComponent(href).split('#');
  if (!/^([a-z-]+\.md)?$/.test(file)) throw new Error(`The product cannot show ${href}.`);
  const page = file && `/huong-dan/${file.replace('.md', '')}`;
  return anchor ? `${page}#${anchorOf(anchor)}` : page;
}

/** From the header of a lossy WebP file, so that the page does not jump while pictures load. */
function sizeOf(file) {
  const bytes = readFileSync(file);
  return [26, 28].map((at) => bytes.readUInt16LE(at) & 0x3fff);
}

function moduleOf(markdown, folder) {
  const pictures = [];
  let title = '';
  const renderer = {
    heading({ text, depth }) {
      if (depth === 1) title = text;
      return `<h${depth} id="${anchorOf(text)}">${text}</h${depth}>`;
    },
    link({ href, tokens }) {
      return `<a href="${addressOf(href)}">${this.parser.parseInline(tokens)}</a>`;
    },
    image({ href, text }) {
      const [width, height] = sizeOf(join(folder, href));
      const size = `class="${width > height ? 'laptop' : 'phone'}" width="${width}" height="${height}"`;
      return `<img src="@picture${pictures.push(href) - 1}@" alt="${text}" ${size}>`;
    },
  };
  const html = JSON.stringify(new Marked({ renderer }).parse(markdown));
  return [
    ...pictures.map((file, n) => `import picture${n} from './${file}';`),
    `export const title = ${JSON.stringify(title)};`,
    `export const html = ${html.replace(/@(picture\d+)@/g, '" + $1 + "')};`,
  ].join('\n');
}

export function guidePages() {
  return {
    name: 'guide-pages',
    transform: {
      filter: { id: /\/docs\/guide\/[a-z-]+\.md$/ },
      handler: (markdown, file) => ({ code: moduleOf(markdown, dirname(file)), map: null }),
    },
  };
}
