/** Tablets, and phones set to show desktop sites, call themselves Linux. */
export const mayBeAndroid = (
  browser: Pick<Navigator, 'userAgent' | 'maxTouchPoints'> = navigator,
): boolean =>
  /Android/.test(browser.userAgent) ||
  (/Linux/.test(browser.userAgent) && browser.maxTouchPoints > 0);
