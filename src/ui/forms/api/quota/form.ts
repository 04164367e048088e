/** A ResourceQuota as slots at the admission gate, between the controller that asks for Pods and its records. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import { milliValueOf } from '../../../../kube/notation/quantity.ts';
import { isPodTerminal } from '../../../../kube/pods/pod-status.ts';
import type { KeyedObject } from '../../../../kube/relations/object-index.ts';
import type { Event } from '../../../../kube/types/event.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { ResourceQuota } from '../../../../kube/types/policy.ts';
import { evidenceAt } from '../../../trace/evidence-at.ts';
import { observedAll, stateOf } from '../../../../protocol/evidence.ts';
import { citePod } from '../../../cluster-model/pods/pod-evidence.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { type Box, type Child, column, row, SPACER, wrapped } from '../../../diagram/box.ts';
import { elide } from '../../../diagram/measure-text.ts';
import { exceedsQuota } from '../../../trace/api-requests/refusal-cause.ts';
import { requestModelOf } from '../../../trace/api-requests/request-model.ts';
import { statusText } from '../../../trace/api-requests/status-text.ts';
import { viewStateDetailOf } from '../../../cluster-model/components/view-state-detail.ts';
import {
  bold,
  centred,
  code,
  countdownBox,
  inkOf,
  QUIET,
  type Scale,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { bar } from '../../../shapes/records/record.ts';
import { recordPaint, sheetSurface } from '../../../shapes/things/record.ts';
import { countField, plain, specOf } from '../../../story/poses/fields.ts';
import { nameOf } from '../../../story/poses/names.ts';
import { resourceOfLabel } from '../../../trace/hop-path.ts';
import { SECOND_IN_US } from '../../../trace/hop-search.ts';
import { defineForm } from '../../declare.ts';
import { keepTop, moreLine } from '../../parts/fold.ts';
import { outcomeMark } from '../../parts/marks.ts';
import { apiserverPanel, etcdPanel } from '../../parts/panels.ts';
import { fieldRow, paper } from '../../parts/records.ts';
import { declaration, type Reading } from './declaration.ts';
import type { Sketch } from '../../../shapes/sketch.ts';
import { clientPanel, drawChain, gateMark, kubectlPanel, noteOf, recordOf } from '../cards.ts';
import { ANSWERED, ARRIVED, exchangeOf } from '../exchange.ts';
import { type Activity, activityOf, hasExceededQuota, latestOf } from './quota-activity.ts';

const SLOTS_MAX = 6;
const LIMITS_MAX = 3;
const COLOUR = 'var(--t2)';
const EMPTY_SLOT = { ...sheetSurface(QUIET, 0), isDashed: true };

function slotsBox({ cluster, key }: Reading, total: number, { scale, isNarrow }: Sketch): Box {
  const pods = cluster.index
    .list<Pod>('pods', key.split('/')[1])
    .filter(({ object }) => !isPodTerminal(object))
    .toSorted((a, b) =>
      (a.object.metadata.creationTimestamp ?? '').localeCompare(b.object.metadata.creationTimestamp ?? ''),
    );
  const size = { width: scale.subject * 3.7, height: scale.subject * (isNarrow ? 2.8 : 4.4), grow: 1 };
  const slots = Array.from({ length: total }, (_, i) => {
    const pod = pods[i];
    if (pod === undefined) return row({ ...size, id: `slot:${i}`, paint: EMPTY_SLOT, cue: ARRIVED });
    const colour = cluster.colourOf(pod.object);
    return centred(
      { ...size, ...citePod(pod.object), id: `slot:${pod.key}`, paint: recordPaint({ colour }), cue: 0.3 },
      word('Pod', scale.label, 'var(--t2)'),
      code(elide(nameOf(pod.object), 5), scale.subject, inkOf(colour)),
    );
  });
  return wrapped((size.width + scale.gap) * (isNarrow ? 4 : 2), scale.gap, slots);
}

function quotaBox(reading: Reading, { metadata, spec, status }: ResourceQuota, sketch: Sketch): Box {
  const { scale } = sketch;
  const all = Object.entries(spec?.hard ?? {}).map(([name, hard]) => {
    const used = status?.used?.[name] ?? '0';
    return { name, hard, used, share: milliValueOf(used) / Math.max(1, milliValueOf(hard)) };
  });
  // A quota with scopes counts only some of the namespace's Pods.
  const isPlain = all.length === 1 && !spec?.scopes?.length && !spec?.scopeSelector;
  const limits = keepTop(all, LIMITS_MAX, ({ share }) => share).flatMap(({ name, hard, used, share }) => [
    fieldRow(plain(elide(name, 15), `${used}/${hard}`), COLOUR, scale),
    isPlain && name === 'pods' && Number(hard) <= SLOTS_MAX && share <= 1
      ? slotsBox(reading, Number(hard), sketch)
      : bar(Math.min(share, 1), scale.subject * 7.5, scale.label, COLOUR),
  ]);
  const record = {
    key: reading.key,
    evidence: reading.cluster.evidenceOf(reading.key),
    kind: 'ResourceQuota',
    name: metadata.name ?? '',
    colour: COLOUR,
  };
  return paper(
    record,
    { ...scale, lettersMax: 18 },
    ...limits,
    moreLine(all.length - LIMITS_MAX, scale, reading.t),
  );
}

function ownerBox(reading: Reading, { key, object }: KeyedObject, scale: Scale): Box {
  const { cluster, t } = reading;
  const [colour, slots] = [cluster.colourOf(object), countField(object, cluster)?.slots];
  const { filled = 0, total = 0 } = slots ?? {};
  // A Pod that was never created has no record.
  const count = total > SLOTS_MAX ? 0 : reading.has('hide:missing') ? total : Math.min(filled, total);
  const sheet = (i: number) =>
    centred(
      {
        width: scale.subject * 1.5,
        height: scale.subject * 1.8,
        paint: i < filled ? sheetSurface(colour, 0.5) : EMPTY_SLOT,
      },
      i >= filled && word('?', scale.subject),
    );
  return paper(
    recordOf(reading, key, object, nameOf(object)),
    scale,
    slots &&
      row(
        { gap: scale.gap / 2 },
        ...Array.from({ length: count }, (_, i) => sheet(i)),
        SPACER,
        bold(t('form.quota.pods', slots), scale.label),
      ),
  );
}

function eventBox(reading: Reading, owner: KubeObject, scale: Scale): Child {
  const { trace, us, key, t } = reading;
  if (!hasExceededQuota(reading)) return false;
  const event = trace
    .objectsAt(us, `events/${key.split('/')[1]}/`)
    .map((one) => ({ key: one.key, object: one.object as Event }))
    .findLast(
      ({ object }) => object.involvedObject.uid === owner.metadata.uid && object.reason === 'FailedCreate',
    );
  if (event === undefined) return false;
  const isPast =
    (owner['status'] as { replicas?: number } | undefined)?.replicas === (specOf(owner).replicas ?? -1);
  const record = {
    key: event.key,
    evidence: evidenceAt(trace, event.key, us),
    kind: t(isPast ? 'form.quota.pastEvent' : 'form.quota.event', { kind: owner.kind }),
    name: event.object.reason ?? '',
    colour: isPast ? 'var(--t2)' : TONES.bad,
  };
  return {
    ...paper(record, scale, noteOf('exceeded quota', isPast ? 'plain' : 'bad', scale, 0.3)),
    id: 'event',
  };
}

/** The rest of the back-off that the refused request began. */
function retryBox({ trace, us, t }: Reading, refused: HopEvent, owner: KeyedObject, scale: Scale): Child {
  const untilUs = viewStateDetailOf(trace.viewStateAt(refused.from, us), 'kube-controller-manager')
    ?.controllers.flatMap(({ backoff }) => backoff)
    .find((entry) => owner.key.endsWith(`/${entry.key}`))?.untilUs;
  if (untilUs === undefined || untilUs <= us) return false;
  const value = t('form.alert.seconds', { n: Math.ceil((untilUs - us) / SECOND_IN_US) });
  const share = (untilUs - us) / (untilUs - refused.atUs);
  const box = countdownBox(
    { kind: 'countdown', value, label: t('form.quota.retry'), start: share, share },
    scale,
  );
  return { ...box, evidence: stateOf(refused.from) };
}

function controllerBox(reading: Reading, { request, created, owner }: Activity, sketch: Sketch): Box {
  const [{ t }, { scale, isNarrow }] = [reading, sketch];
  const name = t('form.quota.controller', { kind: owner?.object.kind ?? 'ReplicaSet' });
  const state = (): Child => {
    if (owner === undefined) return word(t('form.quota.idle'), scale.label, 'var(--t2)');
    if (request === undefined || created === undefined) return false;
    if (request !== created) return retryBox(reading, created, owner, scale);
    const { response, isOk } = exchangeOf(reading, created);
    return (
      response && {
        ...noteOf(statusText(response.verb), isOk ? 'good' : 'bad', scale, ANSWERED),
        evidence: response.evidence,
      }
    );
  };
  return clientPanel(
    sketch,
    { id: 'controllers', symbol: 'controllers', name, height: isNarrow ? 0 : scale.subject * 9 },
    centred({ grow: 1 }, state()),
  );
}

function serverBox(reading: Reading, quota: ResourceQuota, { request }: Activity, sketch: Sketch): Box {
  const [{ trace, us, t }, { scale }] = [reading, sketch];
  const model = request && requestModelOf(trace, request, us);
  const isRefused = exceedsQuota(model?.refusal);
  const refused = centred(
    {
      evidence: observedAll([request]),
      width: scale.subject * 3.7,
      gap: 2,
      padding: scale.padding,
      paint: recordPaint({ colour: TONES.bad, state: 'missing' }),
    },
    resourceOfLabel(request?.label ?? '') === 'pods' && word('Pod', scale.label, 'var(--t2)'),
    outcomeMark(false, scale.subject * 1.3),
  );
  return apiserverPanel(
    scale,
    { grow: 1, width: scale.subject * 11 },
    row(
      { gap: scale.gap },
      gateMark(
        'admission',
        isRefused ? 'bad' : model?.code.startsWith('2') ? 'good' : 'plain',
        scale.subject,
      ),
      bold(t('scene.gate.admission'), (scale.subject + scale.label) / 2),
    ),
    quotaBox(reading, quota, sketch),
    isRefused &&
      row(
        { id: 'refused', gap: scale.gap, cue: ARRIVED },
        refused,
        bold(t('form.quota.refused'), scale.label, inkOf(TONES.bad)),
      ),
  );
}

function storeBox(reading: Reading, { owner }: Activity, { scale, isNarrow }: Sketch): Box {
  const { cluster, t } = reading;
  const top = owner ? cluster.ownerOf(owner.object) : latestOf(reading, 'deployments.apps');
  const topBox = ({ key, object }: KeyedObject): Box => {
    const [colour, { replicas }] = [cluster.colourOf(object), specOf(object)];
    const field = replicas !== undefined && fieldRow(plain('replicas', replicas), colour, scale);
    return { ...paper(recordOf(reading, key, object, nameOf(object)), scale, field), cue: ARRIVED };
  };
  return etcdPanel(
    scale,
    { width: scale.subject * 13.4 },
    column(
      { gap: scale.gap, height: scale.subject * 6 },
      !(top ?? owner) && word(t('form.quota.empty'), scale.label, 'var(--t2)'),
      top && !(isNarrow && owner) && topBox(top),
      owner && ownerBox(reading, owner, scale),
      owner && !reading.has('hide:events') && eventBox(reading, owner.object, scale),
    ),
  );
}

export const quotaForm = defineForm(declaration, (reading) => {
  const quota = reading.cluster.index.get<ResourceQuota>(reading.key);
  if (quota?.kind !== 'ResourceQuota') return undefined;
  const activity = activityOf(reading);
  const { request, created } = activity;
  const exchange = request && exchangeOf(reading, request);
  const finding = hasExceededQuota(reading) ? `exceeded quota: ${quota.metadata.name}` : undefined;

  return (sketch) => {
    const clients = [kubectlPanel(reading, sketch, finding), controllerBox(reading, activity, sketch)];
    const [server, store] = [
      serverBox(reading, quota, activity, sketch),
      storeBox(reading, activity, sketch),
    ];
    drawChain(sketch, [clients, server, store], exchange, request === created ? 'controllers' : 'client');
  };
});
