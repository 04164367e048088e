/** A custom resource that no program acts on. No component makes this comparison, so the page does. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { kindOf } from '../../../kube/kinds/kinds.ts';
import { appOf } from '../../../kube/relations/app.ts';
import { grantsOf, isControllerOf } from '../../../kube/support/stand-ins.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { citedCaption, fact, type Fact } from '../../../protocol/cited-text.ts';
import { observed, stored } from '../../../protocol/evidence.ts';
import { fieldChanges } from '../../cluster-model/objects/field-changes.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Side } from '../../shapes/poses/reason-pose.ts';
import type { Episode } from '../episode.ts';
import type { Motion, Shot } from '../poses/motion.ts';
import { versionAfter } from './write-facts.ts';
import { deliveriesOf, keysOf, placeOf } from './sender.ts';

/** A Pod that may write the object's status, although it watches nothing, is a stand-in for its operator. */
function standInFor({ key, object }: Write, { index }: Snapshot): Fact<string> | undefined {
  const [resource = '', ...group] = key.slice(0, key.indexOf('/')).split('.');
  const target = { resource, group: group.join('.'), namespace: object.metadata.namespace ?? '' };
  const list = (plural: string): readonly KubeObject[] =>
    index.list(`${plural}.rbac.authorization.k8s.io`).map((entry) => entry.object);
  const found = index
    .list<Pod>('pods')
    .find(({ object: pod }) => isControllerOf(grantsOf(pod.metadata.namespace, pod.spec, list), target));
  return found && fact(appOf(found.object).name, stored(found.key, found.object));
}

function show(write: Write, writes: readonly Write[], cluster: Snapshot, t: Translate): Shot {
  const [{ kind }, operator] = [write.object, standInFor(write, cluster)];
  const name = operator === undefined ? 'unwatched' : 'standIn';
  const params = { kind: fact(kind, versionAfter(write)), ...(operator && { operator }) };
  const running: Side['operand'] =
    operator === undefined
      ? {
          kind: 'list',
          entries: [{ name: 'Deployment' }, { name: 'Job' }],
          rest: t('reason.unwatched.others'),
        }
      : {
          kind: 'list',
          entries: [{ name: operator.value, value: t('reason.standIn.state'), mark: 'waiting' }],
          rest: '',
        };
  return {
    chapter: 'reconcile',
    ...citedCaption(`reason.${name}.what`, `reason.${name}.why`, params),
    subjects: keysOf(writes.filter(({ object }) => object.kind === kind)),
    aspect: 'relations',
    controllers: {
      inside: {
        kind: 'reason',
        evidence: observed(write.request),
        colour: cluster.colourOf(write.object),
        desired: {
          title: t('reason.unwatched.needed'),
          source: t('reason.unwatched.wanted'),
          operand: { kind: 'list', entries: [{ name: kind }], rest: '' },
        },
        actual: { title: t('reason.unwatched.running'), source: t(`reason.${name}.saw`), operand: running },
        verdict: {
          symbol: '≠',
          tone: 'warning',
          finding: t(`reason.${name}.finding`),
          action: t('reason.unwatched.action'),
        },
      },
    },
  };
}

const isCustom = ({ object, after }: Write): boolean =>
  after !== undefined && !kindOf(object.apiVersion ?? '', object.kind.split('.')[0] ?? '');

/** Nobody expects a controller to act on a label or an annotation. */
const changesOnlyMetadata = ({ before, after }: Write): boolean =>
  before !== undefined && fieldChanges(before, after).every(({ path }) => path.startsWith('metadata.'));

/** The garbage collector watches every kind, but only its metadata, so it does not count. */
export function unwatchedMotions({ trace, writes }: Episode): readonly Motion[] {
  const [write, ...others] = writes;
  if (write === undefined || !writes.every(isCustom) || writes.every(changesOnlyMetadata)) return [];
  const watchers = trace.parts().filter((part) => placeOf(part) === 'client' && part !== 'kubectl');
  const programs = new Set(watchers.map((part) => part.split('/')[0] ?? ''));
  if ([...programs].some((program) => deliveriesOf({ trace }, [write, ...others], program).length > 0))
    return [];
  return [{ atUs: write.event.atUs, writes: [], show: (cluster, t) => show(write, writes, cluster, t) }];
}
