/** A cluster to search in: the app `shop`, whose Service selects no Pod, a custom resource and CoreDNS. */
import { diagnose } from '../../../diagnosis/diagnose.ts';
import { DIAGNOSIS_TEXTS } from '../../../diagnosis/texts.ts';
import { ObjectIndex } from '../../../kube/relations/object-index.ts';
import { DEFAULT_WORLD } from '../../../protocol/default-world.ts';
import { ADDONS } from '../../../ui/addons/addons.ts';
import { loadCatalog, registerTranslations } from '../../../ui/kit/catalog.ts';
import { fixtureRoster } from '../../../ui/scene/testing/fixture-roster.ts';
import { objectOf } from '../../../ui/objects/testing/random-objects.ts';
import { registerAddons } from '../../../ui/widgets/addon-registry.ts';
import { paletteCommands } from '../../../ui/panels/commands/commands.ts';
import { knowledgeIndex } from '../../../ui/search/knowledge.ts';
import { SearchIndex } from '../../../ui/search/search-index.ts';
import { listedResources } from '../../../ui/widgets/listings/listed-resources.ts';
import { entryKey } from '../entry.ts';
import {
  commandEntry,
  componentEntries,
  kindEntries,
  presetEntries,
  searchOnlyCommands,
} from '../page-entries.ts';
import { type PaletteSources, searchPalette } from '../search-palette.ts';

registerAddons(ADDONS);
registerTranslations(DIAGNOSIS_TEXTS);
await loadCatalog('zh-CN');

export const SHOP_PROBLEM = 'problem:services/default/shop services/default/shop';

const labels = { app: 'shop' };
const created = { creationTimestamp: '2026-01-05T09:01:00Z' };
const preinstalled = { creationTimestamp: '2026-01-05T08:00:00Z' };
const spec = { containers: [{ name: 'main', image: 'nginx' }] };
const status = { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] };
const workload = {
  spec: { replicas: 1, selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
  status: { replicas: 1, readyReplicas: 1, availableReplicas: 1, updatedReplicas: 1 },
};

const objects = [
  objectOf('Pod', 'kube-system', 'coredns-6f6b679f8f-x2x7k', { spec, status }, preinstalled),
  objectOf('ConfigMap', 'default', 'kube-root-ca.crt', {}, created),
  objectOf(
    'Service',
    'default',
    'shop',
    { spec: { selector: { app: 'shopp' }, ports: [{ port: 80 }] } },
    created,
  ),
  objectOf('Deployment', 'default', 'shop', workload, created),
  objectOf('Deployment', 'dev', 'a', workload, created),
  objectOf('Pod', 'default', 'shop-8488986877-7fll5', { spec, status }, { ...created, labels }),
  objectOf('ConfigMap', 'default', 'app-config', {}, created),
  objectOf('PersistentVolumeClaim', 'default', 'data', { spec: {}, status: { phase: 'Bound' } }, created),
  objectOf('Widget', 'default', 'blue', {}, created),
];

const chains = diagnose({
  objects: new ObjectIndex(objects),
  unixUs: Date.parse('2026-01-05T10:00:00Z') * 1000,
});

export function sampleSources(world: string = DEFAULT_WORLD.preset): PaletteSources {
  const { roster } = fixtureRoster(3, 3);
  const listed = listedResources([]);
  const page = new SearchIndex([
    ...searchOnlyCommands(roster),
    ...paletteCommands().map(commandEntry),
    ...componentEntries(roster),
    ...kindEntries(listed),
    ...presetEntries(world, (key) => world === DEFAULT_WORLD.preset && /coredns|metrics-server/.test(key)),
  ]);
  return {
    knowledge: knowledgeIndex(),
    page,
    objects,
    listed,
    chains,
    offersLabs: true,
    findFaults: () => [],
  };
}

const defaultSources = sampleSources();

export const answersTo = (query: string, sources: PaletteSources = defaultSources): readonly string[] =>
  searchPalette(query, sources).answers.map(entryKey);
