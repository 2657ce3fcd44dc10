// Shows Pagefind's results for the words that the sidebar's form sent.

// The index has đ as d with a combining stroke; search_index.py says why.
function toIndexed(text) {
  return text.replaceAll('đ', 'd\u0335').replaceAll('Đ', 'D\u0335');
}

function fromIndexed(text) {
  return text.replace(/d(\u0335|%CC%B5)/g, 'đ').replaceAll('D\u0335', 'Đ');
}

const search = new PagefindUI({
  element: '#search',
  showSubResults: true,
  showImages: false,
  excerptLength: 15,
  pageSize: 8,
  autofocus: true,
  processTerm: toIndexed,
  processResult: (result) => JSON.parse(fromIndexed(JSON.stringify(result))),
});
search.triggerSearch(new URLSearchParams(location.search).get('q') ?? '');
