/** Puts the text of a field on the clipboard. False when the browser refuses: the text is selected then, ready for Ctrl+C. */
export async function copyText(field: HTMLInputElement | HTMLTextAreaElement): Promise<boolean> {
  field.focus();
  field.select();
  try {
    await navigator.clipboard.writeText(field.value);
    return true;
  } catch {
    // A page that came over plain HTTP from another computer has no clipboard of its own.
    return document.execCommand('copy');
  }
}
