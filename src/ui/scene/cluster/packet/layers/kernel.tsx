/** What an opened kernel shows: a Service's rules, the routes or the NetworkPolicies. All relative to the node. */
import { Shield } from 'lucide-react';
import { point, rectAround } from '../../../../diagram/geometry.ts';
import { fitText, monoWidth } from '../../../../diagram/text-width.ts';
import { useText } from '../../../../kit/i18n.ts';
import { shortName } from '../../../../widgets/objects/short-name.ts';
import { Box, Icon, Label, mix, Place } from '../../../shapes/basics.tsx';
import { FAILED, WELL } from '../../../shapes/block.tsx';
import { Paper } from '../../../shapes/record.tsx';
import type { PolicyLine } from '../model/kernel-tables.ts';
import { GATE_X, routeOf, switchTo } from '../model/paths.ts';
import { type OpenNode, rowCountOf, type ShownRules } from '../model/picture.ts';
import { AT, endpointYOf, TEXT } from '../model/stage.ts';
import { INK, PACKET, Pill } from './shapes.tsx';

const TITLE = point(AT.forkX + 14, 22);
const ENDPOINT_WIDTH = 208;

export const KernelTitle = ({ text }: { readonly text: string }) => (
  <Label {...TITLE} size={TEXT} weight={600}>
    {text}
  </Label>
);

/** The switch: one track for each endpoint. Trails pass between it and its labels. */
export function RuleTracks({ rules, light }: { readonly rules: ShownRules; readonly light: number }) {
  const count = rowCountOf(rules);
  const entry = [
    point(AT.forkX - 14, AT.laneY),
    point(AT.forkX, AT.laneY),
    point(AT.forkX, AT.serviceY),
    point(AT.serviceX, AT.serviceY),
  ];
  const tracks = Array.from({ length: count }, (_, i) => {
    const y = endpointYOf(i, count);
    return [...switchTo(y), point(AT.joinX, y), point(AT.joinX, AT.laneY), point(AT.joinX + 14, AT.laneY)];
  });
  const d = [entry, ...tracks].map((points) => routeOf(points).pathTo(1)).join('');
  return <path d={d} stroke={mix('var(--line)', 'var(--line3)', light)} strokeWidth={1.5} />;
}

interface RuleLabelsProps {
  readonly rules: ShownRules;
  readonly light: number;
  readonly colour: string;
  /** 0 to 1 for each endpoint. The others step back once one is chosen. */
  readonly emphasisOf: (endpoint: string) => number;
  /** The address that the packet lies on. */
  readonly covered: string;
}

export function RuleLabels({ rules, light, colour, emphasisOf, covered }: RuleLabelsProps) {
  const t = useText();
  const count = rowCountOf(rules);
  const isLit = light > 0.5;
  const at = (i: number) => point(AT.endpointX, endpointYOf(i, Math.max(1, count)));
  return (
    <>
      <Pill
        at={point(AT.serviceX, AT.serviceY)}
        text={isLit && rules.address !== covered ? rules.address : ''}
        width={240}
        fill={mix(WELL, colour, 0.14 * light)}
        stroke={mix(WELL, colour, 0.3 + 0.7 * light)}
        ink={colour}
        isDashed
        isMono
      />
      {rules.endpoints.map((endpoint, i) => {
        const [isStale, strength] = [isLit && rules.stale.includes(endpoint), light * emphasisOf(endpoint)];
        return (
          <g key={endpoint} data-subject={isStale ? 'packet:stale' : undefined}>
            <Pill
              at={at(i)}
              text={isLit && endpoint !== covered ? endpoint : ''}
              width={ENDPOINT_WIDTH}
              height={24}
              fill={isStale ? WELL : mix(WELL, colour, 0.14 + 0.86 * strength)}
              stroke={isStale ? FAILED : 'none'}
              ink={isStale ? FAILED : strength > 0.5 ? INK : colour}
              isDashed
              isMono
            />
          </g>
        );
      })}
      {isLit && rules.hiddenCount > 0 && (
        <Pill at={at(count - 1)} text={`+${rules.hiddenCount}`} width={ENDPOINT_WIDTH} height={24} />
      )}
      {isLit && count === 0 && (
        <Pill
          at={at(0)}
          text={t('packet.noEndpoints')}
          width={ENDPOINT_WIDTH}
          fill={WELL}
          stroke={FAILED}
          ink={FAILED}
          isDashed
        />
      )}
    </>
  );
}

interface RoutesProps {
  readonly row: OpenNode;
  readonly rows: readonly OpenNode[];
  /** The node whose route the packet takes, and how far that is lit. */
  readonly taken: string | undefined;
  readonly shown: number;
}

export function Routes({ row, rows, taken, shown }: RoutesProps) {
  const t = useText();
  return rows.map(({ node, podCidr }, i) => {
    const strength = node === taken ? shown : 0;
    const [y, ink] = [51 + i * 27, strength > 0.5 ? INK : node === row.node ? 'var(--t1)' : 'var(--t2)'];
    return (
      <g key={node}>
        <Box
          box={rectAround(point(TITLE.x + 190, y), 396, 25)}
          radius={6}
          fill={mix(WELL, PACKET, strength)}
        />
        <Label x={TITLE.x} y={y} size={TEXT} weight={600} fill={ink} isMono>
          {podCidr}
        </Label>
        <Label x={TITLE.x + 196} y={y} size={TEXT} fill={ink}>
          {node === row.node ? t('packet.localRoute') : t('packet.via', { node })}
        </Label>
      </g>
    );
  });
}

export const POLICY = 'var(--w-netlink)';
const POLICIES_MAX = 2;
const PAPER = { width: 510, lineHeight: 27 } as const;

const COLUMN_X = { selector: TITLE.x + 184, peers: TITLE.x + 324 } as const;

interface PoliciesProps {
  readonly lines: readonly PolicyLine[];
  readonly gate: string;
  /** Ingress policies become a table, which has room for their selectors. */
  readonly showsSelectors: boolean;
}

/** The policies as the agent's copy, and the gate that they make on the lane. */
export function Policies({ lines, gate, showsSelectors }: PoliciesProps) {
  const t = useText();
  const shown = lines.slice(0, POLICIES_MAX);
  const isTable = showsSelectors && shown.every(({ direction }) => direction === 'Ingress');
  const cell = (x: number, y: number, right: number, text: string, fill?: string) => (
    <Label x={x} y={y} size={TEXT} weight={fill ? 500 : 600} fill={fill}>
      {fitText(text, right - x, TEXT)}
    </Label>
  );
  const cells = (y: number, selector: string, peers: string, fill?: string) => (
    <>
      {cell(COLUMN_X.selector, y, COLUMN_X.peers - 4, selector, fill)}
      {cell(COLUMN_X.peers, y, AT.forkX + PAPER.width, peers, fill)}
    </>
  );
  const height = 40 + shown.length * PAPER.lineHeight;
  const more = lines.length - shown.length;
  return (
    <g data-subject="packet:policy">
      <Place at={point(AT.forkX + 4 + PAPER.width / 2, 12 + height / 2)}>
        <Paper width={PAPER.width} height={height} fold={16} colour={POLICY} strokeWidth={1.5} isCopy />
      </Place>
      <Label x={TITLE.x + 2} y={32} size={TEXT} fill="var(--t2)">
        {more > 0 ? `NetworkPolicy +${more}` : 'NetworkPolicy'}
      </Label>
      {isTable && cells(32, 'podSelector', t('packet.allowIngress', { peers: '' }), 'var(--t2)')}
      {shown.map(({ name, direction, selector, peers }, i) => {
        const [y, title] = [59 + i * PAPER.lineHeight, shortName(name, isTable ? 13 : 16)];
        const x = TITLE.x + 16 + Math.max(monoWidth(title, TEXT), 156);
        const text = t(peers.length === 0 ? `packet.deny${direction}` : `packet.allow${direction}`, {
          peers: peers.join(', '),
        });
        return (
          <g key={name + direction}>
            <Label
              x={TITLE.x + 2}
              y={y}
              size={TEXT}
              weight={700}
              fill={mix(POLICY, 'var(--t1)', 0.25)}
              isMono
            >
              {title}
            </Label>
            {isTable
              ? cells(y, selector || t('packet.allPods'), peers.join(', ') || t('packet.noPeers'))
              : cell(x, y, AT.forkX + PAPER.width, text)}
          </g>
        );
      })}
      <Box box={rectAround(point(GATE_X, AT.laneY - 1), 32, 36)} radius={6} fill={gate} />
      <Icon icon={Shield} x={GATE_X} y={AT.laneY - 1} size={22} colour={INK} />
    </g>
  );
}

interface ConntrackProps {
  readonly from: string;
  readonly to: string;
  readonly light: number;
}

/** The entry lies on the lane, because every later packet of the connection passes it instead of the rules. */
export function Conntrack({ from, to, light }: ConntrackProps) {
  const width = monoWidth(from + to, TEXT) + 62;
  const left = AT.forkX + 14;
  const [middle, ink] = [left + 31 + monoWidth(from, TEXT), mix('var(--t3)', 'var(--t1)', light)];
  return (
    <g data-subject="packet:conntrack">
      <Box
        box={rectAround(point(left + width / 2, AT.laneY), width, 30)}
        radius={5}
        fill="var(--s3)"
        stroke={mix('var(--line2)', 'var(--t2)', light)}
      />
      <Label x={middle - 21} y={AT.laneY} size={TEXT} weight={600} anchor="end" fill={ink} isMono>
        {from}
      </Label>
      <path
        d={`M${middle - 12} ${AT.laneY - 3}h24l-6-6M${middle + 12} ${AT.laneY + 3}h-24l6 6`}
        stroke={ink}
        strokeWidth={1.8}
      />
      <Label x={middle + 21} y={AT.laneY} size={TEXT} weight={600} fill={ink} isMono>
        {to}
      </Label>
    </g>
  );
}
