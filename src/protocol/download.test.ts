import { expect, it } from 'vitest';
import { downloadAddressOf } from './download.ts';

const RAW = 'https://raw.githubusercontent.com';

it.each([
  ['https://k8s.io/examples/pods/a.yaml', `${RAW}/kubernetes/website/main/content/en/examples/pods/a.yaml`],
  ['kubernetes.io/zh-cn/examples/a.yaml', `${RAW}/kubernetes/website/main/content/zh-cn/examples/a.yaml`],
  ['https://github.com/alice/app/blob/v1/deploy/a.yaml#L3', `${RAW}/alice/app/v1/deploy/a.yaml`],
  ['HTTPS://Files.Alice.dev/A.yaml?v=1', 'https://files.alice.dev/A.yaml?v=1'],
])('downloads %s from %s', (typed, address) => {
  expect(downloadAddressOf(typed)).toBe(address);
});

it.each([
  'http://alice.dev/a.yaml',
  'pod.yaml',
  'https://localhost/a',
  'https://app.localhost/a',
  'https://printer.local/a',
  'https://web.default.svc/a',
  'https://shop.example.com/a',
  'https://192.0.2.1/a',
  'https://0xc0.0x0.0x2.0x1/a',
  'https://[2001:db8::1]/a',
  'https://alice.dev:8443/a',
  'https://user:password@alice.dev/a',
  String.raw`https://alice.dev\@bob.dev/a`,
  'https://alice.dev./a',
  'file:///a.yaml',
])('never downloads %s', (typed) => {
  expect(downloadAddressOf(typed)).toBeUndefined();
});
