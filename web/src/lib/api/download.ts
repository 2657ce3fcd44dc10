/** Begins a download, once it is known that the server will give it. */
export const startDownload = (href: string) =>
  Object.assign(document.createElement('a'), { href, download: '' }).click();
