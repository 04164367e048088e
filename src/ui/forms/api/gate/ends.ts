/** Where a request comes from, and where it is stored. */
import { countWord } from '../../../shapes/count.ts';
import { type Box, type Child, column, row } from '../../../diagram/box.ts';
import { elide, wrapText } from '../../../diagram/measure-text.ts';
import { BROWSER, KUBECTL } from '../../../cluster-model/components/topology.ts';
import { bold, centred, clipped, code, INK, inkOf, paragraph, TONES } from '../../../shapes/basics.ts';
import { nameOf } from '../../../story/poses/names.ts';
import { etcdPanel, panel, standsFor, titleRow } from '../../parts/panels.ts';
import { paper } from '../../parts/records.ts';
import { clickButton, recordOf } from '../cards.ts';
import type { Reading } from './declaration.ts';
import { REQUEST_COLOUR } from '../../parts/lanes.ts';
import { type Look, targetOf } from './boxes.ts';
import type { Plan } from './plan.ts';

export const endWidthOf = ({ scale }: Pick<Look, 'scale'>): number => scale.subject * 6.3;

function browserBox({ t }: Reading, click: NonNullable<Plan['click']>, { scale, isWide }: Look): Box {
  return panel(
    { id: 'client:browser', target: standsFor(BROWSER) },
    scale,
    (isWide ? column : row)(
      { gap: scale.gap },
      titleRow('browser', t('canvas.browser'), scale),
      code(elide(click.on.split('/').at(-1) ?? '', 11), scale.label),
      clickButton(t(`gates.click.${click.do}`), scale, 3),
    ),
  );
}

export function senderBox(
  reading: Reading,
  { client, verb, resource, click, flaws = [] }: Plan,
  look: Look,
  response: Box,
): Box {
  const { scale, isWide } = look;
  const [width, room] = [endWidthOf(look), endWidthOf(look) - 2 * scale.padding];
  const lines = wrapText(client.replaceAll('-', '- '), { size: scale.label, isBold: true }, room, 3);
  const title =
    client === KUBECTL
      ? titleRow('client', client, scale)
      : column({}, ...lines.map((line) => clipped(line.replaceAll('- ', '-'), scale.label, room, INK, true)));
  const request = [
    code(verb, scale.subject, inkOf(REQUEST_COLOUR)),
    clipped(resource, scale.label, room, 'var(--t2)'),
  ];
  const sender = panel(
    { id: 'client', width, grow: 1, target: { ...standsFor('client'), keys: [client] } },
    scale,
    isWide
      ? column(
          { grow: 1 },
          title,
          row({ grow: 1 }),
          row({ id: 'outbox', height: scale.subject * (flaws.length > 0 ? 9.6 : 5.6) }),
          centred({}, ...request),
          row({ grow: 1.6 }),
        )
      : row({ gap: scale.gap }, title, ...request),
    !isWide && response,
  );
  const [browser, gap] = [click && browserBox(reading, click, look), scale.subject];
  return column({ gap }, browser, sender);
}

export function storageBox(reading: Reading, plan: Plan, isReached: boolean, look: Look): Box {
  const [{ t, cluster }, { scale, isWide }] = [reading, look];
  const records = plan.stored.filter((key) => isReached || key !== plan.createdKey);
  const shown = records.slice(0, isWide ? 3 : 1);
  const [keys, more] = [records.slice(shown.length), `+${records.length - shown.length}`];
  const content: readonly Child[] = [
    ...shown.map((key) => {
      const object = cluster.get(key);
      return (
        object &&
        paper(
          { ...recordOf(reading, key, object, nameOf(object)), kind: elide(object.kind, 11) },
          { ...scale, padding: 8, lettersMax: 11 },
        )
      );
    }),
    keys.length > 0 &&
      row(
        { id: 'stored:more', target: { ...standsFor(more), keys } },
        countWord(
          '+',
          keys.map((key) => ({ evidence: cluster.evidenceOf(key) })),
          scale.label,
          'var(--t2)',
        ),
      ),
    plan.asksForStorage && centred({}, bold('?', scale.subject * 2, inkOf(TONES.warning))),
    records.length === 0 &&
      plan.record.kind === 'Pod' &&
      centred(
        {},
        paragraph(
          t('gates.noPods', { namespace: elide(plan.namespace, 12) }),
          scale.label,
          scale.subject * (isWide ? 5.2 : 12),
        ),
      ),
  ];
  const own = { width: endWidthOf(look), target: { ...targetOf('storage'), keys: ['storage', 'etcd'] } };
  const options = { grow: 1, gap: scale.gap * 2, justify: 'centre' } as const;
  if (isWide) return etcdPanel(scale, own, column(options, ...content));
  const store = etcdPanel(scale, own);
  return row({ ...store, height: scale.subject * 4.2 }, ...store.children, row(options, ...content));
}
