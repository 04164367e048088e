/** A rejected request: what was sent, the stage that rejected it, and the error. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { countOf, factsOf, phrasing, type Variables } from '../../../protocol/cited-text.ts';
import { citeResponses, requestFact } from '../command/call-evidence.ts';
import type { Run } from '../command/runs.ts';
import { observed } from '../../../protocol/evidence.ts';
import type { FaultyField, RefusalKind } from '../../../protocol/refusal-cause.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import type { Translate } from '../../kit/i18n.ts';
import { wrappedNote } from '../../shapes/card.ts';
import { limitsBox } from '../../shapes/control-plane/limits.ts';
import type { ChainLink } from '../../shapes/poses/pose.ts';
import { budgetOf } from '../../story/motions/budget.ts';
import { chainOf } from '../../story/motions/gates.ts';
import { type RequestModel, requestModelOf, type Step } from '../../trace/api-requests/request-model.ts';
import type { Call } from '../../cluster-model/messages/calls.ts';
import type { Command, Exchange } from '../command/command.ts';
import { linesOf } from '../parts/output.ts';
import { clusterAt } from '../parts/places.ts';
import { commandBox, outputBox, type Terminal } from '../parts/terminal.ts';
import { citedClientOf, type Picture, type Shot } from '../parts/shot.ts';
import { caption, type Named } from '../parts/texts.ts';
import { chainBox } from './access-chain.ts';
import { ANSWERED_AT, attributesBox, documentBox, type Message, messageBox } from './boxes.ts';
import { fieldsOf, messageOf } from './causes.ts';
import { withMark } from './document.ts';
import { producedOf } from './produced.ts';
import {
  attributesOf,
  isWholeObject,
  requestLabelOf,
  resourceOf,
  responseLabelOf,
  type Sent,
  sentOf,
  shortUser,
  withCode,
} from './request.ts';
import { STAGES, stagesDrawing, type StagesStep } from './stages-step.ts';
import { absentOf, definitionOf, missingKindOf, objectNameOf, storedOf } from './stored.ts';

/** A command may be rejected many times, or retry for minutes. */
const CALLS_MAX = 40;
const SHOTS_MAX = 3;

interface Rejection {
  readonly call: Call;
  readonly states: RequestModel['steps'];
  readonly stage: Step;
  readonly cause: RefusalKind;
}

function rejectionOf(call: Call, { trace }: Command): Rejection {
  const { steps: states } = requestModelOf(trace, call.request, trace.frontierUs);
  const stage = STAGES.find((one) => states[one] === 'failed') ?? 'storage';
  return { call, states, stage, cause: call.refusal?.kind ?? 'other' };
}

/** The resources of the containers for which a quota demands requests or limits. */
function unmeteredOf({ refusal }: Call, lines: Sent['lines']): readonly FaultyField[] {
  const containers: readonly unknown[] = refusal?.kind === 'quota' ? refusal.containers : [];
  return lines
    .filter(({ path, value }) => /ontainers\.\d+\.name$/.test(path) && containers.includes(value))
    .map(({ path }) => ({ path: path.replace(/name$/, 'resources'), isMissing: true }));
}

function markedOf({ call, stage, cause }: Rejection, cluster: Snapshot, { flags }: Run, t: Translate): Sent {
  if (stage === 'authentication' || stage === 'authorization') return attributesOf(call, t);
  const isStrategic = !definitionOf(call, cluster) && flags['type'] !== 'merge';
  const produced = stage === 'validation' ? producedOf(call, cluster, isStrategic, t) : undefined;
  const sent = produced ?? sentOf(call, t);
  const fields =
    cause === 'missing' ? [{ path: 'name' }] : [...fieldsOf(call.refusal), ...unmeteredOf(call, sent.lines)];
  const isWhole = produced !== undefined || isWholeObject(call);
  let { lines } = sent;
  for (const field of fields) lines = withMark(lines, field, isWhole, t('replay.sent.missing'));
  // The message names a whole section, of which only the changed fields are at fault.
  if (cause === 'immutable' && lines.some(({ isMarked, isChanged }) => isMarked && isChanged))
    lines = lines.map((one) => (one.isChanged ? one : { ...one, isMarked: false }));
  return { ...sent, lines };
}

const scopeOf = ({ attributes: { namespace } }: Call, t: Translate): string =>
  namespace === '' ? t('replay.rejected.rbacCluster') : t('replay.rejected.rbacIn', { namespace });

function evidenceOf(
  { call, cause }: Rejection,
  chain: readonly ChainLink[],
  cluster: Snapshot,
  t: Translate,
): StagesStep['evidence'] {
  const refusal = observed(call.request, call.response);
  if (chain.length > 0)
    return (scale, isWide) => ({ ...chainBox(chain, scopeOf(call, t), scale, isWide), evidence: refusal });
  const budget = cause === 'budget' ? budgetOf(call.request.subject, cluster, t) : undefined;
  return budget && ((scale) => limitsBox(budget, scale));
}

/** On a phone, the message may leave no room for what was sent. */
const contentOf =
  ({ title, lines, isAttributes, evidence }: Sent, message: Message): StagesStep['content'] =>
  (scale, width, height) => {
    const least = documentBox(title, lines, scale, width, 0).height + scale.gap;
    const hasMark = lines.some(({ isMarked }) => isMarked);
    if (!hasMark && height < least + scale.subject * 6) return [messageBox(message, scale, width, height)];
    const attributes = isAttributes && attributesBox(title, lines, scale, width);
    if (attributes && attributes.height < height * 0.6)
      return [
        { ...attributes, evidence, grow: 3 },
        { ...messageBox(message, scale, width, height - attributes.height - scale.gap), grow: 1 },
      ];
    const whole = documentBox(title, lines, scale, width, height * 0.55).height + scale.gap;
    const error = messageBox(message, scale, width, height - whole);
    const sent = documentBox(title, lines, scale, width, height - error.height - scale.gap);
    return [{ ...sent, evidence }, error].map((box) => ({ ...box, grow: 1 }));
  };

/** A deletion begins with its command, which says where the name came from, and whether a 404 counts as an error. */
function deletionContentOf(
  content: StagesStep['content'],
  sent: Sent,
  typed: Pick<Terminal, 'name' | 'command'>,
  isTolerated: boolean,
  t: Translate,
): StagesStep['content'] {
  return (scale, width, height) => {
    const line = commandBox(typed, scale, width);
    const rest = height - line.height - scale.gap;
    if (!isTolerated)
      return rest < scale.subject * 12
        ? content(scale, width, height)
        : [line, ...content(scale, width, rest)];
    const note = {
      ...wrappedNote({ text: t('replay.rejected.tolerated'), tone: 'good' }, scale.label, width),
      cue: ANSWERED_AT,
    };
    const request = attributesBox(sent.title, sent.lines, scale, width);
    return request.height + note.height + scale.gap > rest
      ? [line, note]
      : [line, { ...request, evidence: sent.evidence, grow: 1 }, note];
  };
}

function absenceOf({ call, cause }: Rejection, t: Translate): string | undefined {
  if (call.request.verb === 'GET') return cause.startsWith('auth') ? t('replay.rejected.notRead') : undefined;
  if (cause === 'exists') return t('replay.noWrite');
  if (cause === 'timeout') return t('replay.rejected.unknown');
  return t(isWholeObject(call) && call.attributes.subresource === '' ? 'replay.notStored' : 'replay.noWrite');
}

/** These captions name the field, if the picture marks it. */
const ABOUT_FIELD = ['unknownField', 'wrongType', 'required', 'invalid', 'immutable'] as const;

function fieldNameOf({ call }: Rejection, { lines }: Sent): string {
  const name =
    fieldsOf(call.refusal)[0]
      ?.path.split('.')
      .findLast((key) => /\D/.test(key)) ?? '';
  return lines.some(({ isMarked, path }) => isMarked && path.split('.').includes(name)) ? name : '';
}

function whatOf({ cause, stage }: Rejection, field: string): Named<'what'> {
  if (field !== '' || !ABOUT_FIELD.some((one) => one === cause)) return `rejected.${cause}`;
  return stage === 'defaulting' ? 'rejected.decoding' : 'rejected.object';
}

/** A request for a Namespace has that name as its namespace too. */
const missesClusterScoped = ({ call, cause }: Rejection): boolean =>
  cause === 'missing' && (call.attributes.namespace === '' || missingKindOf(call) === 'Namespace');

function whyOf(
  group: readonly Rejection[],
  chain: readonly ChainLink[],
  { isProduced }: Sent,
  cluster: Snapshot,
): Named<'why'> {
  const [{ call, cause }] = group as [Rejection];
  if (cause === 'exists' && cluster.get(call.request.subject)?.metadata.deletionTimestamp)
    return 'rejected.terminating';
  if (group.every(missesClusterScoped)) return 'rejected.missing.clusterScoped';
  if (chain[1]?.isMissing) return 'rejected.unbound';
  return isProduced && /required|invalid/.test(cause) ? 'rejected.produced' : `rejected.${cause}`;
}

/** One request for each missing object. */
function missingOf(group: readonly Rejection[]): readonly Call[] {
  const calls = group.filter(({ cause }) => cause === 'missing').map(({ call }) => call);
  return [...new Map(calls.map((call) => [`${call.attributes.namespace} ${call.message}`, call])).values()];
}

/** Requests for several missing objects show them all, in place of the first request. */
function severalOf(calls: readonly Call[], t: Translate): Pick<StagesStep, 'content' | 'stored'> | undefined {
  if (calls.length < 2) return undefined;
  const lines = calls.map(({ message }) => ({ text: message, isError: true }));
  return {
    content: (scale, width, height) => [outputBox({ lines, t }, scale, { width, height, cue: ANSWERED_AT })],
    stored: absentOf(calls, t),
  };
}

function variablesOf(call: Call, wanted: string, field: string, t: Translate): Variables {
  const kind = missingKindOf(call);
  return {
    ...factsOf({ name: objectNameOf(call), code: call.code }, citeResponses([call])),
    // The phase that has caused the response holds the refusal's fields.
    ...factsOf({ field }, observed(call.response ?? call.request, call.response?.cause)),
    user: requestFact(shortUser(call.facts?.user ?? ''), call),
    wanted: requestFact(wanted, call),
    kind: kind === '' ? phrasing(t('replay.rejected.record')) : requestFact(kind, call),
  };
}

function shotOf(group: readonly Rejection[], exchange: Exchange, command: Command, t: Translate): Shot {
  const [rejection] = group as [Rejection];
  const { call, states, stage, cause } = rejection;
  const { facts, attributes, request, response, code } = call;
  const cluster = clusterAt(command.trace, response?.atUs ?? request.dueAtUs);
  const wanted = `${attributes.verb} ${resourceOf(call)}`;
  const chain = facts && cause === 'authorization' ? chainOf(facts, wanted, cluster, t) : [];
  const sent = markedOf(rejection, cluster, exchange.run, t);
  const field = fieldNameOf(rejection, sent);
  const client = citedClientOf(exchange, command);
  const missing = missingOf(group);
  const several = severalOf(missing, t);
  const calls = group.map((one) => one.call);
  const n = countOf(missing.map((one) => citeResponses([one])));
  const variables = { ...variablesOf(call, wanted, field, t), client, n };
  const isDeletion = request.verb === 'DELETE' && cause === 'missing';
  const isTolerated = isDeletion && exchange.run.exitCode === 0;
  const { content, stored } = several ?? {
    content: contentOf(sent, messageOf(call, linesOf(exchange.output))),
    stored: storedOf(call, cause, sent, cluster, t),
  };
  const typed = { name: client.value, command: command.prompt.text };
  const why = isTolerated ? 'rejected.tolerated' : whyOf(group, chain, sent, cluster);
  const last = calls.at(-1) ?? call;
  return {
    atUs: (last.response ?? last.request).dueAtUs,
    chapter: 'answer',
    ...caption(several ? 'rejected.allMissing' : whatOf(rejection, field), why, variables),
    draw: stagesDrawing({
      cluster,
      t,
      client: client.value,
      states,
      last: stage,
      note: t(`replay.rejected.${cause}.note`),
      isFailure: true,
      handler: /^(?:|status|scale)$/.test(attributes.subresource)
        ? undefined
        : t('replay.stages.handler', { name: attributes.subresource }),
      request: requestLabelOf(calls),
      response: responseLabelOf(t('replay.rejected.error', { code: String(code) }), withCode(calls, code)),
      absence: absenceOf(rejection, t),
      content: isDeletion ? deletionContentOf(content, sent, typed, isTolerated, t) : content,
      evidence: evidenceOf(rejection, chain, cluster, t),
      stored,
    }),
  };
}

/** A client repeats a request that got a 429, but only seconds after the instant that the picture shows. */
const isRetry = (call: Call, all: readonly Call[]): boolean =>
  call.code === 429 &&
  all.find(({ code, request }) => code === 429 && request.label === call.request.label) !== call;

/** One click for each cause. */
export const rejectedPicture: Picture = (exchange, command, t) => {
  const rejections = exchange.calls
    .slice(0, CALLS_MAX)
    .filter((call) => !isRetry(call, exchange.calls))
    .map((call) => rejectionOf(call, command));
  // Discovery and other preliminary reads often fail for the same reason as the request that matters.
  const main = rejections.filter(({ call }) => call.attributes.resource !== null);
  const writes = main.filter(({ call }) => call.request.verb !== 'GET');
  const shown = [writes, main].find(({ length }) => length > 0) ?? rejections.slice(-1);
  return [...groupBy(shown, ({ cause }) => cause).values()]
    .slice(0, SHOTS_MAX)
    .map((group) => shotOf(group, exchange, command, t));
};
