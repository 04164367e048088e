/** The labels in all opened kernels, by what the step is about. */
import { ramp } from '../../../../diagram/easing.ts';
import { point, rect } from '../../../../diagram/geometry.ts';
import { useText } from '../../../../kit/i18n.ts';
import { Box, Fade, Label, mix, Place } from '../../../shapes/basics.tsx';
import { FAILED } from '../../../shapes/block.tsx';
import { usePartFault } from '../../input/use-part.ts';
import { kernelViewOf, showsChoice } from '../model/lights.ts';
import type { Phase } from '../model/paths.ts';
import type { OpenNode, PacketPicture, ShownRules } from '../model/picture.ts';
import { AT, TEXT } from '../model/stage.ts';
import { KernelTitle, Policies, POLICY, Routes, RuleLabels } from './kernel.tsx';
import { PACKET } from './shapes.tsx';
import { WRITTEN } from './sync.tsx';

/** Endpoints flash this often before one is chosen. */
const FLASHES = 5;

interface KernelsProps {
  readonly picture: PacketPicture;
  readonly progress: number;
  readonly at: (phase: Phase) => number;
  readonly colour: string;
  /** By node: its rules before a step that shows them being written. */
  readonly before: ReadonlyMap<string, ShownRules | undefined> | undefined;
}

type KernelProps = KernelsProps & { readonly row: OpenNode };

function Rules({
  picture: { step },
  row,
  progress,
  at,
  colour,
  before,
  light,
}: KernelProps & { readonly light: number }) {
  const t = useText();
  const rules = before && progress < WRITTEN ? before.get(row.node) : row.rules;
  const { newDestination = '', isTracked = false, outcome } = step.connection ?? {};
  const emphasisOf = (endpoint: string) => {
    const all = rules?.endpoints ?? [];
    if (at('choose') === 0) return isTracked ? Number(endpoint === newDestination) : 1;
    const remaining = Math.floor((1 - at('choose')) * FLASHES);
    return Number(
      endpoint === all[(all.indexOf(newDestination) + remaining * (all.length - 1)) % all.length],
    );
  };
  return (
    <>
      <Fade opacity={showsChoice(step, row) ? ramp(at('match'), 0.5, 0) : light}>
        <KernelTitle
          text={t('packet.rules', { mode: row.mode === 'ipvs' ? 'IPVS' : row.mode || 'iptables' })}
        />
      </Fade>
      {rules && (
        <g data-subject={light === 1 ? step.service?.key : undefined}>
          <RuleLabels
            {...{ rules, light, colour, emphasisOf }}
            covered={
              at(outcome === 'rejected' ? 'match' : 'follow') === 1 && at('deliver') === 0
                ? newDestination
                : ''
            }
          />
        </g>
      )}
    </>
  );
}

/** The node's share of the cluster's Pod addresses. */
function Range({ picture: { rows, step }, row }: KernelProps) {
  const left = AT.forkX + 14;
  const isCalled = step.part === 'cni' && row.shown.some(({ view }) => view.key === step.subjects[0]);
  return (
    <>
      <KernelTitle text="Pod CIDR" />
      <Label x={left} y={58} size={TEXT + 8} weight={700} isMono>
        {row.podCidr}
      </Label>
      {(isCalled ? [] : rows).map(({ node }, i) => (
        <Box
          key={node}
          box={rect(left + i * 168, 88, 162, 20)}
          radius={5}
          fill={node === row.node ? PACKET : 'var(--s3)'}
        />
      ))}
    </>
  );
}

/** While a policy is being written, the older ones stay. */
function NodePolicies({ picture: { step }, row, progress, at }: KernelProps) {
  const isDropped = step.connection?.outcome === 'dropped' && step.connection.serverNode === row.node;
  const gate = mix(POLICY, isDropped ? FAILED : 'var(--st-ready)', ramp(at('deliver'), 0.8, 1));
  const isWritten = step.part === 'policy';
  const named = step.subjects.flatMap((key) =>
    key.startsWith('networkpolicies.') ? key.split('/').slice(-1) : [],
  );
  const older = row.policies.filter(({ name }) => !named.includes(name));
  const hasOlder = isWritten && older.length > 0 && older.length < row.policies.length;
  return (
    <Fade opacity={isWritten && !hasOlder ? ramp(progress, WRITTEN - 0.1, WRITTEN) : 1}>
      <Policies
        lines={hasOlder && progress < WRITTEN ? older : row.policies}
        gate={gate}
        showsSelectors={isWritten}
      />
    </Fade>
  );
}

function Kernel(props: KernelProps) {
  const { picture, row, progress, at } = props;
  const t = useText();
  const { step, rows } = picture;
  if (usePartFault(`kernel/${row.node}`) === 'power-off') return <KernelTitle text={t('packet.off')} />;
  switch (kernelViewOf(step, row)) {
    case 'rules':
      return <Rules {...props} light={1} />;
    case 'idle-rules':
      return <Rules {...props} light={0} />;
    case 'range':
      return <Range {...props} />;
    case 'routes':
      return (
        <>
          <KernelTitle text={t('packet.routes')} />
          <Routes
            row={row}
            rows={rows}
            taken={step.connection?.[step.part === 'reply' ? 'node' : 'serverNode']}
            shown={ramp(step.part === 'reply' ? progress : at('deliver'), 0.05, 0.15)}
          />
        </>
      );
    case 'policies':
      return <NodePolicies {...props} />;
    default:
      return null;
  }
}

export function Kernels(props: KernelsProps) {
  return props.picture.rows.map((row) => (
    <Place key={row.node} at={point(row.x, row.y)}>
      <Kernel {...props} row={row} />
    </Place>
  ));
}
