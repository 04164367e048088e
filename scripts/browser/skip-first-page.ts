/** An init script: the bare address opens the Playground instead of the first page. */
export function skipFirstPage(): void {
  if (
    location.protocol === 'about:' ||
    location.search !== '' ||
    location.hash !== '' ||
    history.state !== null
  )
    return;
  history.replaceState(null, '', '?mode=playground');
}
