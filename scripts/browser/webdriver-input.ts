/** Mouse and keyboard as WebDriver actions, which Firefox and WebKit both take. */
import type { DrivenBrowser } from './driven-browser.ts';

const KEY_CODES: Readonly<Record<string, string>> = {
  Enter: '\uE006',
  Escape: '\uE00C',
  PageDown: '\uE00F',
};

export function inputOver(
  perform: (sources: readonly object[]) => Promise<unknown>,
): Pick<DrivenBrowser, 'click' | 'press'> {
  return {
    async click(x, y) {
      const actions = [
        { type: 'pointerMove', x: Math.round(x), y: Math.round(y), duration: 0 },
        { type: 'pointerDown', button: 0 },
        { type: 'pointerUp', button: 0 },
      ];
      await perform([{ type: 'pointer', id: 'mouse', actions }]);
    },
    async press(keys) {
      const actions = keys
        .map((key) => KEY_CODES[key] ?? key)
        .flatMap((value) => [
          { type: 'keyDown', value },
          { type: 'keyUp', value },
        ]);
      await perform([{ type: 'key', id: 'keyboard', actions }]);
    },
  };
}
