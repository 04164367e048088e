import { expect, test } from 'vitest';
import { fieldAtPath } from './pattern.ts';

test.each(['spec.ports.1.port', 'spec.ports[1].port'])('%s finds a list item', (path) => {
  expect(fieldAtPath({ spec: { ports: [{ port: 80 }, { port: 443 }] } }, path)).toBe(443);
});
