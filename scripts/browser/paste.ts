/** Runs in the page: focuses an input and pastes text into it. */
export function pasteInto(input: HTMLElement | SVGElement, text: string): void {
  const clipboardData = new DataTransfer();
  clipboardData.setData('text/plain', text);
  input.focus();
  // As for a real paste, the target is whatever has the focus.
  document.activeElement?.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
}
