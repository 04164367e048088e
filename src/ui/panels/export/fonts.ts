import interUrl from '@fontsource-variable/inter/files/inter-latin-wght-normal.woff2?url';
import monoUrl from '@fontsource-variable/jetbrains-mono/files/jetbrains-mono-latin-wght-normal.woff2?url';

const FONTS = [
  { family: 'Inter Variable', weights: '100 900', url: interUrl },
  { family: 'JetBrains Mono Variable', weights: '100 800', url: monoUrl },
] as const;

let known: Promise<string> | null = null;

/** The page's fonts as a style sheet that needs no other file. A font that does not come is left out: a receiver's own then stands in for it. */
export function inlineFontCss(): Promise<string> {
  known ??= Promise.all(FONTS.map(fontRuleOf)).then((viewStates) => viewStates.join(''));
  return known;
}

async function fontRuleOf({ family, weights, url }: (typeof FONTS)[number]): Promise<string> {
  try {
    const data = await toDataUrl(await (await fetch(url)).blob());
    return `@font-face{font-family:"${family}";font-weight:${weights};src:url(${data}) format("woff2")}`;
  } catch {
    return '';
  }
}

function toDataUrl(blob: Blob): Promise<string> {
  return new Promise((done, failed) => {
    const reader = new FileReader();
    reader.addEventListener('load', () =>
      done(String(reader.result).replace(/^data:[^;,]*/, 'data:font/woff2')),
    );
    reader.addEventListener('error', () => failed(new Error('The font cannot be read.')));
    reader.readAsDataURL(blob);
  });
}
