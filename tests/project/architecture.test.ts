/** Plants one violation of each import rule, so that the architecture check is known to catch it. */
import { expect, test } from 'vitest';
import { violationsIn } from '../../scripts/check/architecture.ts';
import { importsOf } from '../../scripts/check/import-graph.ts';

const check = (sources: Readonly<Record<string, string>>): readonly string[] =>
  violationsIn(new Map(Object.entries(sources).map(([path, source]) => [path, importsOf(path, source)])));

// Assembled from pieces, because the check also reads this file.
const importCall = (path: string): string => `${'import'}('${path}')`;

test.each([
  ['a value import', "import { a } from './a.ts';"],
  ['a type import', "import type { A } from './a.ts';"],
  ['a re-export', "export type { A } from './a.ts';"],
  ['a dynamic import', `export const load = () => ${importCall('./a.ts')};`],
  ['an inline type import', `export type B = ${importCall('./a.ts')}.A;`],
])('finds a cycle closed by %s', (_, source) => {
  expect(check({ 'src/base/a.ts': "import './b.ts';", 'src/base/b.ts': source })).toEqual([
    'import cycle: src/base/a.ts → src/base/b.ts → src/base/a.ts',
  ]);
});

test.each([
  ['engine/control-plane/etcd/raft/log/a.ts', '../../../apiserver/b.ts', 'no part may import another part'],
  ['engine/addons/logs/logstash/a.ts', '../elasticsearch/b.ts', 'no part may import another part'],
  ['engine/addons/logs/a.ts', '../dns/b.ts', 'no add-on may import another add-on'],
  ['ui/addons/logs/panel/a.ts', '../../monitoring/b.ts', 'no add-on may import another add-on'],
  ['engine/node/kubelet/a.ts', '../../cli/kubectl/b.ts', 'engine/node must not import engine/cli'],
  ['ui/scene/a.ts', '../../engine/sim/b.ts', 'ui/scene must not import engine/sim'],
  ['ui/story/a.ts', '../forms/b.ts', 'ui/story must not import ui/forms'],
  ['ui/canvas/a.ts', '../hands-on/b.ts', 'ui/canvas must not import ui/hands-on'],
  ['ui/learn/player/a.ts', '../../panels/caption/b.ts', 'ui/learn must not import ui/panels'],
  ['ui/panels/caption/a.ts', '../../learn/player/b.ts', 'ui/panels must not import ui/learn'],
  ['kube/a.ts', './testing/b.ts', 'product code must not import test code'],
  ['elsewhere/a.ts', '../base/b.ts', 'the file is in no package'],
])('refuses %s importing %s', (path, specifier, objection) => {
  expect(check({ [`src/${path}`]: `import '${specifier}';` })).toEqual([expect.stringContaining(objection)]);
});

test('finds a cycle between panels whose files form none', () => {
  expect(
    check({
      'src/ui/panels/faults/a.ts': "import '../inspector/b.ts';",
      'src/ui/panels/inspector/c.ts': "import '../faults/d.ts';",
    }),
  ).toEqual([expect.stringContaining('ui/panels/faults → ui/panels/inspector → ui/panels/faults')]);
});

test('finds a cycle between sibling folders at any depth', () => {
  expect(
    check({
      'src/ui/forms/api/gate/a.ts': "import '../quota/b.ts';",
      'src/ui/forms/api/quota/deep/c.ts': "import '../../gate/d.ts';",
    }),
  ).toEqual([expect.stringContaining('ui/forms/api/gate → ui/forms/api/quota → ui/forms/api/gate')]);
});

test('finds a unit test that loads the whole cluster', () => {
  expect(
    check({
      'src/host/a.ts': "import '../engine/world/world.ts';",
      'src/host/a.test.ts': "import './a.ts';",
      'src/host/a.integration.test.ts': "import './a.ts';",
      'tests/integration/a.test.ts': "import '../../src/host/a.ts';",
    }),
  ).toEqual([expect.stringContaining('must be named *.integration.test.ts: src/host/a.test.ts')]);
});

test('allows imports that follow the layers', () => {
  expect(
    check({
      'src/engine/addons/dns/a.ts': "import './coredns/b.ts'; import '../../sim/c.ts';",
      'src/engine/node/kubelet/a.test.ts': "import '../runtime/b.ts';",
      'src/ui/panels/faults/a.ts': "import '../inspector/b.ts';",
    }),
  ).toEqual([]);
});
