/** A miniature map for lesson thumbnails: the control plane above, the nodes and their Pods below. */
import type { SVGProps } from 'react';
import type { Scene } from '../../../lessons/format/lesson.ts';

type Look = SVGProps<SVGPathElement> & SVGProps<SVGRectElement>;

const LIT: Look = { fill: 'var(--t1)' };
const BROKEN: Look = { fill: 'none', stroke: 'var(--t1)', strokeWidth: 1.25, strokeDasharray: '2 1.5' };
const QUIET: Look = { fill: 'var(--line2)', opacity: 0.7 };

const MEMBERS = [3, 10, 17];
const NODES = [3, 16, 29];

/** The map in small, in a square of 44: etcd, the scheduler and the controllers above the API server, the nodes with their Pods below it. */
export function MapThumbnail({ scene: { lit, broken, pods } }: { readonly scene: Scene }) {
  const lookOf = (place: string): Look =>
    broken.includes(place) ? BROKEN : lit.includes(place) ? LIT : QUIET;
  return (
    <>
      {MEMBERS.map((x, i) => (
        <path key={x} d={`M${x} 4.5a2.5 1.25 0 0 1 5 0v5a2.5 1.25 0 0 1-5 0z`} {...lookOf(`etcd-${i + 1}`)} />
      ))}
      <rect x="26" y="3.5" width="6.5" height="7" rx="2" {...lookOf('kube-scheduler')} />
      <rect x="34.5" y="3.5" width="6.5" height="7" rx="2" {...lookOf('kube-controller-manager')} />
      <rect x="3" y="14" width="38" height="4.5" rx="2" {...lookOf('kube-apiserver')} />
      {NODES.map((x, i) => {
        const node = lookOf(`node-${i + 1}`);
        const isOff = node === BROKEN;
        return (
          <g key={x}>
            <rect
              x={x + 0.6}
              y="22.6"
              width="10.8"
              height="17.8"
              rx="3"
              fill="none"
              stroke={node === QUIET ? 'var(--line2)' : 'var(--t1)'}
              strokeWidth="1.25"
              strokeDasharray={isOff ? '2 1.5' : undefined}
            />
            {i < pods && <rect x={x + 3} y="28" width="6" height="7" rx="1.75" {...(isOff ? BROKEN : LIT)} />}
          </g>
        );
      })}
    </>
  );
}
