import { BatteryFull, Power, ShieldX } from 'lucide-react';
import { Fragment, type ReactNode, useEffect, useRef } from 'react';
import { useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { IconButton } from '../../kit/button.tsx';
import { type DecidedNode, nodesInOrder, scoresOf } from '../../narration/decision/checks.ts';
import {
  milliCpuToCores,
  podDisplayName,
  formatMemory,
  shownResourceOf,
} from '../../narration/decision/captions.ts';
import { WHAT_IFS, type WhatIf } from '../../session/what-if.ts';
import css from './decision-story.module.css';
import { FilterCells } from './filter-cells.tsx';
import { useGuess, useIsGuessing } from './guess.ts';
import { shortPluginName } from './plugin-name.ts';
import { ScoreCells } from './score-cells.tsx';
import {
  checkOf,
  isScoring,
  filterRejectionAt,
  type DecisionProgress,
  checkProgressOf,
} from './story-model.ts';

/** More nodes than this, and rows are as low as they can be read. */
const ROOMY_MAX = 5;

interface StoryTableProps {
  readonly shown: DecisionProgress;
  readonly guessKey: string;
  readonly onWhatIf: (whatIf: WhatIf) => Promise<void>;
}

/** Node by plugin, as far as the playhead has come: first the filters are opened up, then the scores. */
export function StoryTable({ shown, guessKey, onWhatIf }: StoryTableProps) {
  const t = useText();
  const nodes = nodesInOrder(shown.cycle.decision);
  const box = useRef<HTMLDivElement>(null);
  const current = checkOf(shown)?.node ?? '';
  useEffect(() => {
    if (current !== '') box.current?.querySelector('[data-now=true]')?.scrollIntoView({ block: 'nearest' });
  }, [current]);
  return (
    <div
      ref={box}
      className={css.scroll}
      tabIndex={0}
      role="region"
      aria-label={t('xray.scheduler.table', { pod: podDisplayName(shown.cycle.decision.pod) })}
    >
      <table className={css.table} data-dense={nodes.length > ROOMY_MAX} data-scoring={isScoring(shown)}>
        {isScoring(shown) ? <ScoreHead shown={shown} /> : <FilterHead shown={shown} />}
        <tbody>
          {nodes.map((node) => (
            <NodeRow key={node.name} node={node} shown={shown} guessKey={guessKey} onWhatIf={onWhatIf} />
          ))}
        </tbody>
      </table>
    </div>
  );
}

function NodeRow({ node, shown, guessKey, onWhatIf }: StoryTableProps & { readonly node: DecidedNode }) {
  const t = useText();
  const guess = useGuess(guessKey);
  const { decision } = shown.cycle;
  const check = checkOf(shown);
  const won = decision.chosen === node.name && checkProgressOf(shown, 'winner', '', node.name) !== 'later';
  return (
    <tr
      data-subject={`nodes/${node.name}${won ? ' winner' : ''}`}
      data-what-if={t('decision.whatIf')}
      data-now={check?.node === node.name || won}
      data-out={filterRejectionAt(shown, node) !== undefined && check?.node !== node.name}
    >
      <th scope="row">
        {node.name}
        {guess === node.name && (
          <span className={css.guess}>
            <PartIcon kind="action" size={14} /> {t('decision.guess.mine')}
          </span>
        )}
      </th>
      {isScoring(shown) ? (
        <ScoreCells node={node} shown={shown} />
      ) : (
        <FilterCells node={node} shown={shown} guessKey={guessKey} />
      )}
      <WhatIfs node={node} onWhatIf={onWhatIf} />
    </tr>
  );
}

const WHAT_IF_ICONS = { full: BatteryFull, tainted: ShieldX, off: Power } as const;

function WhatIfs({ node, onWhatIf }: Pick<StoryTableProps, 'onWhatIf'> & { readonly node: DecidedNode }) {
  const t = useText();
  return WHAT_IFS.map((kind) => (
    <td key={kind} className={css.whatIf} data-label={t(`decision.whatIf.${kind}`)}>
      <IconButton
        icon={WHAT_IF_ICONS[kind]}
        iconSize={20}
        label={t(`decision.whatIf.${kind}.do`, { node: node.name })}
        // A node that has nothing free is full already.
        disabled={kind === 'full' && node.freeMilliCpu <= 0}
        onClick={() => void onWhatIf({ kind, node: node.name })}
      />
    </td>
  ));
}

/** Two rows: the what-ifs are named once, under their question; every other heading reaches over both. */
function Head({ children }: { readonly children: ReactNode }) {
  const t = useText();
  return (
    <thead>
      <tr>
        <th scope="col" rowSpan={2}>
          {t('decision.node')}
        </th>
        {children}
        <th scope="colgroup" colSpan={WHAT_IFS.length} className={css.whatIf}>
          {t('decision.whatIf')}
        </th>
      </tr>
      <tr>
        {WHAT_IFS.map((kind) => (
          <th key={kind} scope="col" className={css.whatIf}>
            {t(`decision.whatIf.${kind}`)}
          </th>
        ))}
      </tr>
    </thead>
  );
}

function FilterHead({ shown }: { readonly shown: DecisionProgress }) {
  const t = useText();
  const check = checkOf(shown);
  const guessing = useIsGuessing(shown);
  return (
    <Head>
      {guessing && (
        <th scope="col" rowSpan={2} data-lit>
          {t('decision.guess.head')}
        </th>
      )}
      {shown.cycle.filters.map((plugin) => (
        <Plugin key={plugin} phase="filter" plugin={plugin} lit={check?.plugin === plugin} />
      ))}
      <th scope="col" rowSpan={2} className={css.capacity} data-subject="requests">
        <Asked shown={shown} />
      </th>
      <th scope="col" rowSpan={2} className={css.later}>
        {t('decision.scoresLater')}
      </th>
    </Head>
  );
}

function ScoreHead({ shown }: { readonly shown: DecisionProgress }) {
  const t = useText();
  const check = checkOf(shown);
  const weighed = checkProgressOf(shown, 'weigh') !== 'later';
  return (
    <Head>
      <th scope="col" rowSpan={2} data-subject="filter">
        {t('decision.filters')}
      </th>
      {scoresOf(shown.cycle.decision).map(({ plugin, weight }) => (
        <Plugin
          key={plugin}
          phase="score"
          plugin={plugin}
          lit={check?.plugin === plugin}
          weight={weighed ? weight : 1}
        />
      ))}
      <th scope="col" rowSpan={2} data-subject="total" data-lit={check?.kind === 'sum' ? true : undefined}>
        {t('decision.total')}
      </th>
    </Head>
  );
}

interface PluginProps {
  readonly phase: 'filter' | 'score';
  readonly plugin: string;
  readonly lit: boolean;
  readonly weight?: number;
}

/** Its name as upstream writes it, broken between words; where there is little room, what tells it from the others. */
function Plugin({ phase, plugin, lit, weight = 1 }: PluginProps) {
  const words = plugin.split(/(?=[A-Z])/);
  return (
    <th
      scope="col"
      rowSpan={2}
      data-lit={lit ? true : undefined}
      title={plugin}
      aria-label={plugin}
      data-subject={`${phase} ${phase}:${plugin}`}
    >
      <span className={css.full}>
        {words.map((word, i) => (
          <Fragment key={word}>
            {i > 0 && <wbr />}
            {word}
          </Fragment>
        ))}
      </span>
      <span className={css.short}>{shortPluginName(plugin)}</span>
      {weight !== 1 && <b> ×{weight}</b>}
    </th>
  );
}

/** What the Pod asks for, as the outline that is laid over each node. */
function Asked({ shown }: { readonly shown: DecisionProgress }) {
  const t = useText();
  const { decision } = shown.cycle;
  const { asks } = decision;
  const told = shownResourceOf(decision);
  return (
    <span className={css.asked}>
      {told === 'memory' ? t('decision.memory') : t('decision.cpu')}
      {told !== 'nothing' && (
        <b>
          <PartIcon kind="pod" size={14} />{' '}
          {told === 'memory' ? formatMemory(asks.memoryInBytes) : milliCpuToCores(asks.milliCpu)}
        </b>
      )}
    </span>
  );
}
