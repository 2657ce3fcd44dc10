export const rewritten = {
  title: 'A program is changing the words on this page',
  why: 'The browser or an extension is translating or rewriting the page, so vote counts and choices may be shown wrongly. The page is therefore covered. What you have sent is still kept.',
  how: 'Turn off page translation (choose “Show original”) or that extension, then reopen the page.',
  reload: 'Reopen page',
};
