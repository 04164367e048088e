/** The boxes below a Pod that sends a request: CoreDNS, the rule of a Service, and what the request meets. */
import { absent, allOf, stateOf, stored } from '../../../protocol/evidence.ts';
import { type Box, type Child, column, row } from '../../diagram/box.ts';
import { clipText } from '../../diagram/measure-text.ts';
import { panel, titleRow } from '../../forms/parts/panels.ts';
import type { Translate } from '../../kit/i18n.ts';
import { clipped, code, INK, inkOf, noteBox, type Scale, surface, tint, TONES } from '../../shapes/basics.ts';
import { wrapCode } from '../parts/output.ts';
import { INSET } from '../parts/places.ts';
import { absentRecord, MISSING, recordCard } from '../read/records.ts';
import { linesBox } from '../parts/lines-box.ts';
import { podBox, SECONDARY, unusedBox } from './pieces.ts';
import type { Delivery, Lookup, PodRequest } from './pod-request.ts';

export const [DNS_ID, RULE_ID, TARGET_ID] = ['dns', 'rule', 'target'];

export function codeLines(content: string, size: number, width: number, max: number, colour = INK): Box {
  const font = { size, isMono: true, isBold: true };
  const lines = wrapCode(content, font, width, max).map((line) => clipText(line, font, width + 0.02));
  return column({}, ...lines.map((line) => code(line, size, colour)));
}

function missingBox(
  { missing }: Lookup,
  { cluster }: PodRequest,
  width: number,
  scale: Scale,
  t: Translate,
): Child {
  if (missing === undefined) return false;
  const { name, namespace } = missing;
  const names = cluster.index.list('services', namespace).map(({ object }) => object.metadata.name);
  const field = { name: '', value: t('replay.read.missing'), look: 'text', tone: 'bad' } as const;
  const others = t('replay.podRun.services', {
    n: names.length,
    namespace,
    names: names.slice(0, 3).join(', '),
  });
  const evidence = absent(`services/${namespace}/${name}`, cluster.us);
  return column(
    { gap: 2 },
    recordCard(
      absentRecord('services', 'Service', name, evidence),
      MISSING,
      { width, size: scale.label, scale },
      [field],
    ),
    linesBox(
      names.length > 3 ? `${others} …` : others,
      width,
      { size: scale.label, colour: SECONDARY },
      { align: 'start' },
    ),
  );
}

export function dnsBox(lookup: Lookup, request: PodRequest, width: number, scale: Scale, t: Translate): Box {
  const [{ name, answer, isFound }, inner] = [lookup, width - 2 * scale.padding];
  const result = noteBox(
    { text: answer.value || t('replay.podRun.silent'), tone: isFound ? 'good' : 'bad' },
    scale.label,
  );
  return panel(
    { id: DNS_ID, width, evidence: lookup.evidence },
    scale,
    titleRow('dns', 'CoreDNS', scale, row({ grow: 1 }), result),
    codeLines(name, scale.label, inner, 2),
    missingBox(lookup, request, inner, scale, t),
  );
}

/** Packets pass the kernel's rules, and never the Service's record. */
export function ruleBox(
  { service, destination, first }: Delivery,
  width: number,
  scale: Scale,
  t: Translate,
): Box | undefined {
  const inner = width - 2 * scale.gap;
  const title = t('replay.podRun.rule', { name: service?.object.metadata.name ?? '' });
  return (
    service &&
    column(
      {
        id: RULE_ID,
        evidence: allOf(stateOf(first.to, first.dueAtUs), stored(service.key, service.object)),
        width,
        padding: [3, scale.gap],
        align: 'centre',
        paint: { ...INSET, stroke: SECONDARY },
      },
      linesBox(title, inner, { size: scale.label, isBold: true }),
      codeLines(destination, scale.label, inner, 1, SECONDARY),
    )
  );
}

function failureOf({ outcome, policies, service, newDestination }: Delivery, t: Translate): string {
  if (outcome === 'answered' || outcome === 'waiting') return '';
  if (policies.length > 0)
    return t('replay.podRun.policy', { names: policies.map(({ value }) => value).join(', ') });
  if (outcome === 'rejected' && service) return t('replay.podRun.noEndpoints');
  return t(`packet.failure.${outcome}`, { port: newDestination.split(':').at(-1) ?? '' });
}

/** A failure stands between the request and the Pod. */
export function targetBox(
  delivery: Delivery,
  { cluster }: PodRequest,
  width: number,
  scale: Scale,
  t: Translate,
): Box {
  const { pod, newDestination, serverNode, service } = delivery;
  const [failure, inner] = [failureOf(delivery, t), width - 2 * scale.padding];
  const address = { address: newDestination, node: serverNode };
  return column(
    { id: TARGET_ID, width, gap: 4, evidence: delivery.evidence },
    failure !== '' &&
      column(
        {
          padding: [3, scale.padding],
          paint: surface(tint(TONES.bad), { stroke: TONES.bad, strokeWidth: 2 }),
        },
        linesBox(failure, inner, { size: scale.label, colour: inkOf(TONES.bad), isBold: true }, { max: 3 }),
      ),
    pod
      ? podBox(pod, cluster, scale, { id: 'server', width, note: t('replay.podRun.address', address) })
      : unusedBox(
          'server',
          scale,
          service && failure !== ''
            ? clipped(t('replay.stream.noPod'), scale.subject, inner, SECONDARY, true)
            : codeLines(newDestination, scale.subject, inner, 2),
        ),
  );
}
