import decodeQR from 'qr/decode.js';
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { QrCode } from './qr-code.tsx';

/** Pixels for each module, as a camera sees them. */
const SCALE = 4;

test('what is drawn can be scanned', () => {
  const text = `https://orrery.example.org/#v1.${'aZ09-_'.repeat(100)}.0a1b2c`;
  const drawn = renderToStaticMarkup(createElement(QrCode, { text, label: 'scan' }));
  const size = Number(/viewBox="0 0 (\d+)/.exec(drawn)?.[1]) * SCALE;
  const data = new Uint8Array(size * size * 4).fill(255);
  for (const [, x, y, width] of drawn.matchAll(/M(\d+) (\d+)h(\d+)v1/g))
    for (let row = 0; row < SCALE; row += 1) {
      const start = (Number(y) * SCALE + row) * size + Number(x) * SCALE;
      for (let at = start; at < start + Number(width) * SCALE; at += 1) data.fill(0, at * 4, at * 4 + 3);
    }
  expect(decodeQR({ width: size, height: size, data })).toBe(text);
});
