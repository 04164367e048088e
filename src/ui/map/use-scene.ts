import { useStore } from '@xyflow/react';
import { useMemo } from 'react';
import type { PartId } from '../../protocol/ids.ts';
import { useIsPhone } from '../kit/use-is-phone.ts';
import { useAtPlayhead, useSession, useSessionState } from '../session/hooks.ts';
import { fitViewport } from './camera.ts';
import { makeEdgeStates } from './edges/edge-state.ts';
import { flowNodes } from './flow-model.ts';
import { MACHINES_SHOWN_MAX } from './graph/fold.ts';
import { routeEdges } from './graph/lanes.ts';
import { layoutGraph } from './graph/layout.ts';
import { buildGraph, type Depth, type MapForm } from './graph/model.ts';
import { browserRoutes } from './graph/browser-routes.ts';
import { podRoutes } from './graph/pod-routes.ts';
import { portraitRoutes } from './graph/portrait-routes.ts';
import type { Size } from './graph/rect.ts';
import { requestPathSize } from './graph/request-path-layout.ts';
import type { RequestPathForm } from './graph/request-path-graph.ts';
import type { FramePicture } from './overlay/message-layer.tsx';
import { relevantMachines } from './view/relevant-machines.ts';
import { backendMachinesReader, entryKernelReader } from './view/request-entry.ts';
import { captionFocusAt } from '../scene/cluster/model/caption-focus.ts';
import { mostReadable, SMALLEST_COMPACT_TEXT, SMALLEST_TEXT, type TextSize } from './view/legible.ts';
import { useSubjectEnds } from './cards/use-subject.ts';

const DEPTHS: readonly Depth[] = ['story', 'components', 'wire'];
/** The forms of the Components depth, the fullest first. */
const PART_FORMS = [
  { form: 'wide', isLow: false },
  { form: 'compact', isLow: true },
  { form: 'compact', isLow: false },
] as const;

export interface Scene extends FramePicture {
  readonly nodes: ReturnType<typeof flowNodes>;
}

/** Everything that only a change of topology, depth or width makes anew. */
export function useScene(beside: boolean, isStill: boolean): Scene {
  const roster = useSessionState((state) => state.roster);
  const links = useSessionState((state) => state.links);
  const chosen = DEPTHS[useSessionState((state) => state.depth) - 1] ?? 'components';
  const depth = beside && chosen === 'story' ? 'components' : chosen;
  const reducedMotion = useSessionState((state) => state.reducedMotion);
  const textSize = useSessionState((state) => state.textSize);
  const { form: readable, isLow } = useReadableForm(textSize);
  const entry = useEntryKernel();
  const isOnRoad = entry !== null && !beside;
  const road = useReadableRequestPathForm(textSize);
  const portrait = usePortraitCanvas(!beside && !isStill);
  // A phone has room only for Story's cards; the depth still decides which messages are shown.
  const cards = portrait === null ? depth : 'story';
  const form = beside ? 'pair' : isOnRoad ? (REQUEST_PATH_FORMS[cards] ?? road) : (FORMS[cards] ?? readable);
  const endpoints = useEndpoints();
  const isDirected = useSubjectEnds().length > 0;
  const asked = useAtPlayhead(useMemo(() => backendMachinesReader(), []));
  const shown = useRelevantMachines(form === 'story' || form === 'small' || (isOnRoad && isDirected));
  const concerned = isOnRoad && shown === '' ? asked : shown;
  return useMemo(() => {
    const graph = buildGraph({
      roster,
      links,
      form,
      isLow,
      portrait,
      etcdEndpoints: endpoints === '' ? [] : endpoints.split(' '),
      machinesShown: concerned === '' ? [] : concerned.split(' '),
      entry: entry ?? '',
    });
    const layout = layoutGraph(graph);
    const routes = new Map([
      ...(portrait === null ? routeEdges : portraitRoutes)(graph, layout),
      ...podRoutes(graph, layout),
      ...browserRoutes(graph, layout),
    ]);
    const states = makeEdgeStates();
    const nodes = flowNodes(graph, layout);
    return { graph, layout, routes, depth, states, reducedMotion, textSize, nodes };
  }, [roster, links, form, isLow, portrait, endpoints, concerned, entry, depth, reducedMotion, textSize]);
}

/** The canvas's size on a phone that is held upright; otherwise null. */
function usePortraitCanvas(isAllowed: boolean): Size | null {
  const isPortrait = useIsPhone() && isAllowed && window.innerHeight > window.innerWidth;
  const width = useStore((flow) => (isPortrait ? flow.width || window.innerWidth : 0));
  const height = useStore((flow) => (isPortrait ? flow.height : 0));
  return useMemo(() => (width === 0 ? null : { width, height }), [width, height]);
}

/** The picture while people outside send requests. */
const REQUEST_PATH_FORMS: Readonly<Partial<Record<Depth, RequestPathForm>>> = {
  story: 'story-road',
  wire: 'small-road',
};
/** Of every part's road, the fullest first. */
const COMPONENT_REQUEST_PATH_FORMS = ['road', 'small-road'] as const;

function useReadableRequestPathForm(textSize: TextSize): RequestPathForm {
  return useStore(({ width, height }) => {
    const zooms = COMPONENT_REQUEST_PATH_FORMS.map(
      (form) => fitViewport(requestPathSize(form), width, height).zoom,
    );
    return COMPONENT_REQUEST_PATH_FORMS[mostReadable(zooms, SMALLEST_IN_FORMS, textSize)] ?? 'road';
  });
}

const FORMS: Readonly<Partial<Record<Depth, MapForm>>> = { story: 'story', wire: 'small' };

const SMALLEST_IN_FORMS = PART_FORMS.map(({ form }) =>
  form === 'compact' ? SMALLEST_COMPACT_TEXT : SMALLEST_TEXT,
);

/** The fullest form for which there is room: what would be too small to read is left out instead. */
function useReadableForm(textSize: TextSize): (typeof PART_FORMS)[number] {
  const roster = useSessionState((state) => state.roster);
  const links = useSessionState((state) => state.links);
  const sizes = useMemo(
    () =>
      PART_FORMS.map((form) => {
        const { width, height } = layoutGraph(buildGraph({ roster, links, ...form, etcdEndpoints: [] }));
        return { width, height };
      }),
    [roster, links],
  );
  return useStore(({ width, height }) => {
    const zooms = sizes.map((size) => fitViewport(size, width, height).zoom);
    return PART_FORMS[mostReadable(zooms, SMALLEST_IN_FORMS, textSize)] ?? PART_FORMS[0];
  });
}

/** The kernel that requests from outside come to first, while there are any; else null. */
function useEntryKernel(): PartId | null {
  return useAtPlayhead(useMemo(() => entryKernelReader(), []));
}

/** Which members the apiservers talk to at the playhead, as one string. */
function useEndpoints(): string {
  const roster = useSessionState((state) => state.roster);
  const apiservers = useMemo(
    () => roster.filter((entry) => entry.kind === 'kube-apiserver').map((entry) => entry.id),
    [roster],
  );
  return useAtPlayhead((trace, us) => {
    const found = new Set<string>();
    for (const id of apiservers) {
      const detail = trace.viewStateAt(id, us)?.detail;
      if (detail?.kind === 'kube-apiserver' && detail.etcdEndpoint !== '') found.add(detail.etcdEndpoint);
    }
    return [...found].sort().join(' ');
  });
}

/** Where few machines have a card: those that the playhead's instant is about, as one string. */
function useRelevantMachines(few: boolean): string {
  const roster = useSessionState((state) => state.roster);
  const selection = useSessionState((state) => state.selection);
  const machineOf = useMemo(
    () =>
      new Map(
        roster
          .filter((entry) => entry.kind === 'kubelet' || entry.kind === 'runtime')
          .map((entry) => [entry.id, entry.machine] as const),
      ),
    [roster],
  );
  const fold = few && new Set(machineOf.values()).size > MACHINES_SHOWN_MAX;
  const session = useSession();
  const subjects = useSubjectEnds();
  return useAtPlayhead((trace, us) => {
    if (!fold) return '';
    const concern = { trace, us, selection, subjects, spokenOf: captionFocusAt(session, us), machineOf };
    return relevantMachines({ ...concern, max: MACHINES_SHOWN_MAX - 1 }).join(' ');
  });
}
