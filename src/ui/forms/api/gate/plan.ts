/** What the picture of the gates shows: a request from the trace, or the one that a question is about. */
import { answerAt } from '../../../trace/api-requests/requests.ts';
import { type Cited, type Evidence, inferred, observed, observedAll } from '../../../../protocol/evidence.ts';
import { clientName } from '../../../narration/client-name.ts';
import { statusText } from '../../../trace/api-requests/status-text.ts';
import { resourceOf } from '../../../trace/request-resource.ts';
import { colourOfName } from '../../../widgets/objects/app-colour.ts';
import { BROWSER, KUBECTL } from '../../../cluster-model/components/topology.ts';
import type { Tone } from '../../../shapes/poses/pose.ts';
import type { FormRecord } from '../../parts/records.ts';
import { contextNamespaceOf } from '../kubectl-request.ts';
import type { Reading } from './declaration.ts';
import { REQUEST_COLOUR } from '../../parts/lanes.ts';
import { changesOf, type Finding, findingOf, outcomeOf, podSecurityOf } from './findings.ts';
import { type GateName, GATES, type Passage, passageOf, STAGES } from './passage.ts';

export interface GateView {
  readonly name: GateName;
  readonly title: string;
  readonly isSubject: boolean;
  readonly isLit: boolean;
  /** Its policy or its question, until the request arrives. */
  readonly idle: Finding;
  /** These apply once it has. */
  readonly tone: Tone;
  readonly finding: Finding | undefined;
  /** kube-apiserver's record of the request's stages. */
  readonly evidence: Evidence | undefined;
}

export interface Plan {
  readonly id: string;
  readonly client: string;
  readonly click?: Passage['click'];
  /** The browser's request, and kube-apiserver's last call to etcd. */
  readonly clicked?: Evidence | undefined;
  readonly storage?: Evidence | undefined;
  readonly verb: string;
  readonly resource: string;
  /** It cites the request. */
  readonly record: FormRecord;
  /** That of the rejected request which this one corrects. */
  readonly formerName?: string | undefined;
  /** What a question says is wrong with a coming request. */
  readonly flaws?: readonly string[];
  readonly namespace: string;
  readonly changes: readonly string[];
  readonly gates: readonly GateView[];
  /** The indexes of the stages at which the step's motion starts and ends. -1 is in front of the gates. */
  readonly from: number;
  readonly to: number;
  /** The keys of the objects of its kind in its namespace, its own first. */
  readonly stored: readonly string[];
  readonly createdKey?: string | undefined;
  readonly isUnsent?: boolean;
  readonly asksForStorage?: boolean;
  readonly failsInStorage?: boolean;
  readonly response?:
    | (Cited & { readonly status: string; readonly tone: Tone; readonly lines: readonly string[] })
    | undefined;
}

const STATE_TONES: Readonly<Record<string, Tone>> = { done: 'good', failed: 'bad', now: 'warning' };

function gatesOf(reading: Reading, policy: Finding | undefined, passage?: Passage): readonly GateView[] {
  const { t } = reading;
  const isAboutAll = reading.keys.includes('response') || !GATES.some((name) => reading.keys.includes(name));
  return GATES.map((name) => {
    const [isSubject, own] = [reading.keys.includes(name), name === 'admission' ? policy : undefined];
    return {
      name,
      title: t(`gates.${name}`),
      isSubject,
      isLit: isSubject || (isAboutAll && passage?.states[name] !== 'unreached'),
      idle: own ?? { label: '', value: t(`gates.${name}.asks`) },
      tone: STATE_TONES[passage?.states[name] ?? ''] ?? 'plain',
      finding: passage && findingOf(name, { ...reading, passage }, own),
      evidence: observedAll([passage?.model.phase]),
    };
  });
}

const storedOf = ({ trace, us }: Reading, collection: string, ownKey = ''): readonly string[] =>
  trace
    .objectsAt(us, `${collection}/`)
    .map(({ key }) => key)
    .toSorted((a, b) => Number(b === ownKey) - Number(a === ownKey));

function formerNameOf(reading: Reading, name: string): string | undefined {
  const model = passageOf(reading)?.model;
  const former = model?.code === '422' ? addressOf(model).name : undefined;
  return former === name ? undefined : former;
}

function unsentPlanOf(reading: Reading, name: string): Plan {
  const [{ us, t }, namespace] = [reading, contextNamespaceOf(reading)];
  return {
    id: name,
    client: KUBECTL,
    verb: 'POST',
    resource: 'pods',
    record: { key: name, evidence: inferred('supposed'), kind: 'Pod', name, colour: REQUEST_COLOUR },
    formerName: formerNameOf(reading, name),
    flaws: (['invalid', 'violation'] as const)
      .filter((flaw) => reading.has(`with:${flaw}`))
      .map((flaw) => t(`gates.flaw.${flaw}`)),
    namespace,
    changes: [],
    gates: gatesOf(reading, podSecurityOf(reading, namespace, us)),
    from: -1,
    to: -1,
    stored: storedOf(reading, `pods/${namespace}`),
    isUnsent: true,
    asksForStorage: reading.keys.includes('storage'),
  };
}

/** The name is empty for a collection, whose key ends with its namespace. */
function addressOf({ written, request: { subject, label } }: Passage['model']) {
  const key = written?.key ?? subject;
  const [type = '', second = '', third] = key.split('/');
  return third !== undefined || label.includes(`/namespaces/${second}/`)
    ? { key, collection: `${type}/${second}`, namespace: second, name: third ?? '' }
    : { key, collection: type, namespace: '', name: second };
}

/** A step continues a request in front of the first stage that it names. One that is over does not travel again. */
function travelOf(
  { sinceUs }: Reading,
  { model, subjects, reached: to }: Passage,
): Pick<Plan, 'from' | 'to'> {
  const { atUs } = model.request;
  if (atUs >= sinceUs) return { from: -1, to };
  const goesOn = model.code === '' || atUs + model.durationInUs > sinceUs;
  return { from: goesOn ? Math.min(to, STAGES.indexOf(subjects[0] ?? 'authentication') - 1) : to, to };
}

function etcdCallOf({ trace }: Reading, { request, durationInUs }: Passage['model']): Evidence | undefined {
  const call = trace
    .eventsBetween(request.atUs, request.atUs + durationInUs)
    .filter((one) => one.kind === 'hop' && one.wire === 'etcd' && one.role === 'request')
    .findLast(({ id }) => trace.causesOf(id).some((cause) => cause.id === request.id));
  return observedAll([call]);
}

function sentPlanOf(reading: Reading, passage: Passage): Plan {
  const { model, click, failed } = passage;
  const { from, verb, label, dueAtUs } = model.request;
  const [{ key, collection, namespace, name }, resource] = [addressOf(model), resourceOf(label)];
  const [source, stored] = [{ ...reading, passage }, storedOf(reading, collection, key)];
  const policy =
    verb === 'POST' && resource === 'pods' ? podSecurityOf(reading, namespace, dueAtUs) : undefined;
  const object = reading.cluster.get(key);
  const colour = object ? reading.cluster.colourOf(object) : colourOfName(reading.trace, name);
  const response = answerAt(reading.trace, model.request, reading.us);
  const clicked = reading.trace
    .causesOf(model.request.id)
    .find((one) => one.kind === 'hop' && one.from === BROWSER);
  return {
    id: name,
    client: click ? 'Headlamp Pod' : clientName(from),
    click,
    clicked: observedAll([clicked]),
    storage: etcdCallOf(reading, model),
    verb,
    resource,
    namespace,
    record: {
      key,
      evidence: observed(model.request),
      kind: (name && (passage.facts?.kind ?? object?.kind)) || verb,
      name: name || resource,
      colour: colour ?? REQUEST_COLOUR,
    },
    changes: changesOf(source),
    gates: gatesOf(reading, policy, passage),
    ...travelOf(reading, passage),
    stored,
    createdKey: model.storedVersion === '' ? key : undefined,
    failsInStorage: failed === 'storage',
    response:
      response && passage.showsResponse
        ? {
            evidence: observed(response),
            status: statusText(model.code),
            tone: failed ? 'bad' : 'good',
            lines: outcomeOf(source),
          }
        : undefined,
  };
}

export function planOf(reading: Reading): Plan | undefined {
  const unsent = reading.setting('with:pod');
  if (unsent !== undefined) return unsentPlanOf(reading, unsent);
  const passage = passageOf(reading, Number(reading.following ?? 0));
  return passage && sentPlanOf(reading, passage);
}
