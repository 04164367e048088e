/** Gives another document the styles of this one, also those that come later. Returns the way to stop. */
export function shareStyles(paper: Document): () => void {
  const given = new WeakSet<Element>();
  const give = (): void => {
    for (const sheet of document.querySelectorAll<HTMLLinkElement | HTMLStyleElement>(
      'link[rel="stylesheet"], style',
    )) {
      if (given.has(sheet)) continue;
      given.add(sheet);
      const copy = paper.importNode(sheet, true);
      // A window without an address has none that others could be read from.
      if (sheet instanceof HTMLLinkElement) copy.setAttribute('href', sheet.href);
      paper.head.append(copy);
    }
  };
  give();
  const observer = new MutationObserver(give);
  observer.observe(document.head, { childList: true });
  return () => observer.disconnect();
}
