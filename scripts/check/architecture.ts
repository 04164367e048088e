/** The rules for who may import what. Run: `npm run architecture`; `npm run check` includes it. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { exportBypasses } from './export-rule.ts';
import { cyclesIn, type ImportGraph, readImportGraph } from './import-graph.ts';
import { isTestCode, testOnlyFiles } from './test-only-files.ts';

const SHARED = ['base', 'kube', 'protocol', 'scheduling'];
const PART_LIBRARIES = [
  ...SHARED,
  'engine/sim',
  'engine/wires',
  'engine/client-go',
  'engine/os',
  'engine/shell',
  'engine/sandbox',
];
const PART_GROUPS = ['engine/control-plane', 'engine/node', 'engine/network', 'engine/cli', 'engine/addons'];
const UI_STATE = [
  ...SHARED,
  'diagnosis',
  'snapshot',
  'ui/kit',
  'ui/trace',
  'ui/narration',
  'ui/playback',
  'ui/storage',
  'ui/session',
];
const UI_DRAWING = [...UI_STATE, 'ui/diagram', 'ui/widgets'];
/** Each may import those before it. */
const SCENE_LAYERS = [
  'cluster-model',
  'shapes',
  'floor-plan',
  'story',
  'forms',
  'replay',
  'pictures',
  'canvas',
  'hands-on',
  'scene',
].map((name) => `ui/${name}`);
const UI_VIEWS = [...UI_DRAWING, ...SCENE_LAYERS, 'ui/figure', 'ui/objects', 'ui/inside'];
const UI_SHARED = [...UI_VIEWS, 'lessons', 'ui/lesson-state', 'ui/search', 'ui/architecture'];
const UI_FEATURES = [...UI_SHARED, 'ui/panels', 'ui/addons', 'ui/learn', 'ui/lecture'];

/** Package under src/ → the other packages it may import. */
export const PACKAGES: Readonly<Record<string, readonly string[]>> = {
  base: [],
  kube: ['base'],
  protocol: ['base', 'kube'],
  scheduling: ['base', 'kube', 'protocol'],
  diagnosis: SHARED,
  snapshot: [...SHARED, 'diagnosis'],
  lessons: SHARED,
  labs: [...SHARED, 'lessons'],
  'engine/sim': SHARED,
  'engine/sandbox': SHARED,
  'engine/wires': [...SHARED, 'engine/sim'],
  'engine/client-go': [...SHARED, 'engine/sim', 'engine/wires'],
  'engine/os': [...SHARED, 'engine/sim', 'engine/wires'],
  'engine/shell': [...SHARED, 'engine/sim', 'engine/wires', 'engine/os'],
  ...Object.fromEntries(PART_GROUPS.map((group) => [group, PART_LIBRARIES])),
  'engine/world': [...PART_LIBRARIES, ...PART_GROUPS],
  'engine/inspect': [...PART_LIBRARIES, ...PART_GROUPS, 'engine/world'],
  host: [
    ...SHARED,
    'diagnosis',
    'snapshot',
    'engine/sim',
    'engine/wires',
    'engine/shell',
    'engine/world',
    'engine/inspect',
  ],
  'ui/kit': ['base'],
  'ui/trace': [...SHARED, 'diagnosis', 'ui/kit'],
  'ui/narration': [...SHARED, 'diagnosis', 'ui/kit', 'ui/trace'],
  'ui/playback': [...SHARED, 'ui/kit', 'ui/trace', 'ui/narration'],
  'ui/storage': [...SHARED, 'ui/kit', 'ui/trace', 'ui/narration', 'ui/playback'],
  'ui/session': UI_STATE,
  'ui/diagram': ['protocol'],
  'ui/widgets': [...UI_STATE, 'ui/diagram'],
  ...Object.fromEntries(
    SCENE_LAYERS.map((layer, i) => [layer, [...UI_DRAWING, ...SCENE_LAYERS.slice(0, i)]]),
  ),
  'ui/figure': [...UI_DRAWING, ...SCENE_LAYERS],
  'ui/objects': [...UI_DRAWING, 'ui/cluster-model', 'ui/shapes', 'ui/canvas'],
  'ui/inside': [...UI_DRAWING, ...SCENE_LAYERS],
  'ui/lesson-state': [...UI_STATE, 'lessons', 'ui/cluster-model', 'ui/story', 'ui/forms'],
  'ui/search': [...UI_STATE, 'lessons', 'ui/widgets'],
  'ui/architecture': UI_SHARED,
  // Neither of ui/panels and ui/learn imports the other. What needs both is in ui/lecture or app.
  'ui/panels': UI_SHARED,
  'ui/addons': [...UI_SHARED, 'ui/panels'],
  'ui/learn': [...UI_SHARED, 'ui/addons'],
  'ui/lecture': UI_FEATURES,
  'ui/labs': [...UI_FEATURES, 'labs'],
  'ui/snapshot': UI_FEATURES,
  app: [...UI_FEATURES, 'labs', 'ui/labs', 'ui/snapshot'],
};

const packageOf = (path: string): string | undefined =>
  Object.keys(PACKAGES).find((name) => path.startsWith(`src/${name}/`));

/** A part is a folder in a group, or in an add-on. */
export const partOf = (path: string): string | undefined =>
  /^src\/(engine\/(?:control-plane|node|network|cli|addons\/[^/]+)\/[^/]+)\//.exec(path)?.[1];

const addonOf = (path: string): string | undefined =>
  /^src\/((?:engine|ui)\/addons\/[^/]+)\//.exec(path)?.[1];

/** The two sibling folders of the page that an import connects, if any. Packages have rules of their own. */
function siblingsOf(from: string, to: string): readonly string[] {
  if (!/^src\/(?:app|ui)\//.test(from) || packageOf(from) !== packageOf(to)) return [];
  const [own = [], other = []] = [from, to].map((path) => path.split('/').slice(1, -1));
  const depth = own.findIndex((name, i) => name !== other[i]);
  return depth < 0 || depth >= other.length
    ? []
    : [own, other].map((names) => names.slice(0, depth + 1).join('/'));
}

const differ = (a: string | undefined, b: string | undefined): boolean =>
  a !== undefined && b !== undefined && a !== b;

/** Why product file `from` must not import `to`; undefined if it may. */
function objectionTo(from: string, to: string): string | undefined {
  if (to === 'package.json') return undefined;
  if (isTestCode(to)) return 'product code must not import test code';
  const [own, other] = [packageOf(from), packageOf(to)];
  if (own === undefined) return 'the file is in no package';
  if (other === undefined) return 'the imported file is in no package';
  if (own !== other && !PACKAGES[own]?.includes(other)) return `${own} must not import ${other}`;
  if (differ(partOf(from), partOf(to))) return 'no part may import another part';
  if (differ(addonOf(from), addonOf(to))) return 'no add-on may import another add-on';
  return undefined;
}

function folderCycles(imports: readonly (readonly [string, string])[]): readonly string[] {
  const graph = new Map<string, string[]>();
  const examples = new Map<string, string>();
  for (const [from, to] of imports) {
    const [own, other] = siblingsOf(from, to);
    if (own === undefined || other === undefined) continue;
    graph.set(own, [...new Set([...(graph.get(own) ?? []), other])]);
    examples.set(`${own} ${other}`, `\n    ${from} imports ${to}`);
  }
  return cyclesIn(graph).map((cycle) => {
    const evidence = cycle.slice(1).map((other, i) => examples.get(`${cycle[i]} ${other}`));
    return `cycle between folders: ${cycle.join(' → ')}${evidence.join('')}`;
  });
}

const AUDIT = 'tests/audit/checks/';

/** The audit must not share a mistake with the pictures, so it knows only the trace's types. */
const auditImports = (graph: ImportGraph): readonly string[] =>
  [...graph]
    .filter(([from]) => from.startsWith(AUDIT))
    .flatMap(([from, imports]) =>
      imports
        .filter((to) => !to.startsWith(AUDIT) && !to.startsWith('src/protocol/'))
        .map((to) => `the audit may import only src/protocol: ${from} imports ${to}`),
    );

const WHOLE_CLUSTER = 'src/engine/world/world.ts';

const isUnitTest = (path: string): boolean =>
  /(?<!\.integration)\.test\.tsx?$/.test(path) && !path.startsWith('tests/integration/');

/** Keeps `npm run test:unit` fast: a unit test must not load the whole cluster, not even indirectly. */
function misnamedTests(graph: ImportGraph): readonly string[] {
  const importers = new Map<string, string[]>();
  for (const [from, imports] of graph)
    for (const to of imports) importers.set(to, [...(importers.get(to) ?? []), from]);
  const dependents = new Set([WHOLE_CLUSTER]);
  for (const path of dependents) for (const importer of importers.get(path) ?? []) dependents.add(importer);
  return [...dependents]
    .filter(isUnitTest)
    .map((path) => `a test that loads the whole cluster must be named *.integration.test.ts: ${path}`);
}

export function violationsIn(graph: ImportGraph): readonly string[] {
  const productImports = [...graph]
    .filter(([from]) => from.startsWith('src/') && !isTestCode(from))
    .flatMap(([from, imports]) => imports.map((to) => [from, to] as const));
  return [
    ...productImports.flatMap(([from, to]) => {
      const objection = objectionTo(from, to);
      return objection === undefined ? [] : [`${objection}: ${from} imports ${to}`];
    }),
    ...cyclesIn(graph).map((cycle) => `import cycle: ${cycle.join(' → ')}`),
    ...folderCycles(productImports),
    ...auditImports(graph),
    ...misnamedTests(graph),
  ];
}

if (process.argv[1] === import.meta.filename) {
  const root = join(import.meta.dirname, '../..');
  const graph = readImportGraph(root, ['src', 'scripts', 'tests', 'e2e', 'bench']);
  const violations = [
    ...violationsIn(graph),
    ...exportBypasses(graph, (path) => readFileSync(join(root, path), 'utf8')),
    ...testOnlyFiles(graph).map(
      (path) => `no product code imports ${path}: delete it or move it to testing/`,
    ),
  ];
  for (const violation of violations) console.log(violation);
  console.log(`${graph.size} files, ${violations.length} violations`);
  process.exitCode = violations.length === 0 ? 0 : 1;
}
