/** The scene's nodes. A snapshot says nothing about the control plane's components, so they are not drawn. */
import { ChevronLeft, ChevronRight } from 'lucide-react';
import { useMemo, useState } from 'react';
import type { RosterEntry } from '../../protocol/update.ts';
import type { ClusterSnapshot } from '../../snapshot/snapshot.ts';
import { arrange, wrapped } from '../diagram/box.ts';
import { clamp, rect, type Size } from '../diagram/geometry.ts';
import { IconButton } from '../kit/button.tsx';
import { useText } from '../kit/i18n.ts';
import { useSize } from '../kit/resize.ts';
import { LITERAL_INPUT } from '../kit/literal-input.ts';
import { topologyOf } from '../cluster-model/components/topology.ts';
import { NO_SIZE, sizeOfRect } from '../canvas/use-room.ts';
import { FrameView } from '../canvas/frame-view.tsx';
import { clusterReader } from '../pictures/cluster/pose/cluster-reader.ts';
import { DEFAULT_VIEWING } from '../pictures/cluster/pose/moment.ts';
import { MEDIUM } from '../shapes/basics.ts';
import { nodeCard } from '../shapes/nodes/node-card.ts';
import { useSession } from '../session/hooks.ts';
import { objectSelection } from '../session/inspection.ts';
import { SnapshotNotes } from './notes.tsx';
import css from './snapshot.module.css';

const NODES_PER_PAGE = 24;
const CARD_MIN: Size = { width: 390, height: 150 };
const GAP = 10;

const kubeletOf = (machine: string): RosterEntry => ({
  id: `kubelet/${machine}`,
  kind: 'kubelet',
  title: machine,
  machine,
});

function Cards({ names }: { readonly names: readonly string[] }) {
  const t = useText();
  const session = useSession();
  const { ref, size } = useSize<HTMLDivElement, Size>(NO_SIZE, sizeOfRect);
  const { nodes } = useMemo(
    () =>
      clusterReader(
        session.trace,
        topologyOf(names.map(kubeletOf), []),
        t,
      )(0, { ...DEFAULT_VIEWING, systemPods: 'always', controls: 'bar' }),
    [session, names, t],
  );
  const { items, height } = useMemo(() => {
    const width = Math.max(300, size.width - 20);
    const podCount = Math.max(0, ...nodes.map(({ pods }) => pods.length));
    const columns = clamp(
      Math.floor(width / (CARD_MIN.width * (podCount > 10 ? 1.5 : 1))),
      1,
      Math.ceil(Math.sqrt(nodes.length)) || 1,
    );
    const room = {
      width: Math.floor((width + GAP) / columns) - GAP,
      height: clamp(
        Math.max(
          size.height / Math.ceil(nodes.length / columns) - GAP,
          podCount > 10 ? 100 + podCount * 10 : 0,
        ),
        CARD_MIN.height,
        520,
      ),
    };
    // The domain would push out the CPU gauge.
    const hosts = nodes.map(({ name }) => name.replace(/\.[a-z].*/, ''));
    const nameOf = (name: string, i: number) => (new Set(hosts).size === hosts.length && hosts[i]) || name;
    const grid = wrapped(
      width + 1,
      GAP,
      nodes.map((node, i) => nodeCard({ ...node, name: nameOf(node.name, i), programs: [] }, room, MEDIUM)),
    );
    return { items: arrange(grid, rect(2, 2, grid.width, grid.height)), height: grid.height + 4 };
  }, [nodes, size]);
  return (
    <div ref={ref} className={css.cards}>
      <svg width="100%" height={height} fill="none" aria-hidden>
        <FrameView frame={{ items }} />
      </svg>
      {items.map(
        ({ id, target, rect: { x, y, ...area } }) =>
          target &&
          session.trace.objectAt(target.id, 0) && (
            <button
              key={id}
              type="button"
              title={target.label}
              aria-label={target.label}
              style={{ left: x, top: y, ...area }}
              onClick={() => session.select(objectSelection(target.id))}
            />
          ),
      )}
    </div>
  );
}

export function NodesView({ snapshot }: { readonly snapshot: ClusterSnapshot }) {
  const t = useText();
  const [{ query, from }, setPlace] = useState({ query: '', from: 0 });
  const { count, names } = useMemo(() => {
    const matches = snapshot.cluster.snapshot.nodes.filter(({ name, node }) =>
      [name, ...Object.entries(node?.metadata.labels ?? {}).map((pair) => pair.join('='))].some((word) =>
        word.includes(query.trim()),
      ),
    );
    return {
      count: matches.length,
      names: matches.slice(from, from + NODES_PER_PAGE).map(({ name }) => name),
    };
  }, [snapshot, query, from]);
  const to = from + names.length;
  return (
    <div className={css.nodes}>
      <header>
        <h2>{t('hands.nodes', { n: count })}</h2>
        <input
          type="search"
          {...LITERAL_INPUT}
          value={query}
          placeholder={t('snapshot.nodes.filter')}
          aria-label={t('snapshot.nodes.filter')}
          onChange={({ target }) => setPlace({ query: target.value, from: 0 })}
        />
        <p>{t('snapshot.nodes.asRecorded')}</p>
        {count > NODES_PER_PAGE && (
          <>
            <IconButton
              icon={ChevronLeft}
              look="plain"
              label={t('snapshot.nodes.previous')}
              disabled={from === 0}
              onClick={() => setPlace({ query, from: from - NODES_PER_PAGE })}
            />
            {from + 1}–{to}
            <IconButton
              icon={ChevronRight}
              look="plain"
              label={t('snapshot.nodes.next')}
              disabled={to === count}
              onClick={() => setPlace({ query, from: to })}
            />
          </>
        )}
      </header>
      <SnapshotNotes snapshot={{ ...snapshot, ignoredKinds: [] }} />
      <Cards key={from} names={names} />
    </div>
  );
}
