/** Hands something to the browser's downloads. The address lives a little longer: some browsers begin late. */
export function saveFile(name: string, content: Blob | string, type = 'text/plain;charset=utf-8'): void {
  const address = URL.createObjectURL(typeof content === 'string' ? new Blob([content], { type }) : content);
  const link = document.createElement('a');
  link.href = address;
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(address), 10_000);
}

/** `What is a Pod?` with the extension `lesson` becomes `what-is-a-pod.lesson`. */
export function fileNameOf(title: string, extension: string): string {
  const slug = title.toLowerCase().replaceAll(/[^\p{L}\p{N}]+/gu, '-');
  return `${slug.replaceAll(/^-+|-+$/g, '') || 'my'}.${extension}`;
}
