/**
 * The dashboard page's view state: the rows of one page of a list, the selected object, and the operations
 * allowed on it.
 */
import { printerOf } from '../../../../../kube/printers/printers.ts';
import type { Printer } from '../../../../../kube/printers/table.ts';
import { type KubeObject, parseApiVersion } from '../../../../../kube/json/value.ts';
import type { DashboardPage, DashboardRow, DashboardView } from '../../../../../protocol/addons/dashboard.ts';
import type { ViewState } from '../../../../../protocol/view-state.ts';
import { serverEndpointOf } from './connections.ts';
import type { BrowserConfig, BrowserState, View } from './types.ts';

const ROWS = 25;
const AGE = 'Age';

/** Objects of one leaf, in the order of their kind. */
function leafOf({ objects, leaf }: View, { order }: Printer): readonly KubeObject[] {
  if (objects === null) return [];
  const first = (leaf - 1) * ROWS;
  if (order !== undefined)
    return [...objects]
      .map(([, object]) => object)
      .sort(order)
      .slice(first, first + ROWS);
  const found: KubeObject[] = [];
  let at = 0;
  for (const [, object] of objects) {
    if (at >= first + ROWS) break;
    if (at >= first) found.push(object);
    at += 1;
  }
  return found;
}

const cellText = (cell: unknown): string => (cell === null || cell === undefined ? '' : String(cell));

/** The list as a table, without the columns that only `-o wide` shows. */
function tableOf(view: View, unixUs: number): Pick<DashboardView, 'columns' | 'rows'> {
  const { on, place, apiVersion, kind } = view;
  if (kind === '') return { columns: [], rows: [] };
  const printer = printerOf(parseApiVersion(apiVersion).group, kind);
  const word = on.split('/')[0] ?? '';
  const hasNamespaces = place.namespace === '' && place.resource.namespaced;
  const columns = printer.columns.flatMap(({ name, priority }, at) => (priority === 0 ? [{ name, at }] : []));
  const rowOf = (object: KubeObject): DashboardRow => {
    const { namespace, name = '', creationTimestamp } = object.metadata;
    const cells = printer.cells(object, unixUs);
    const shown = columns.map((column) => (column.name === AGE ? '' : cellText(cells[column.at])));
    return {
      on: [word, ...(namespace === undefined ? [] : [namespace]), name].join('/'),
      cells: hasNamespaces ? [namespace ?? '', ...shown] : shown,
      createdAt: creationTimestamp ?? '',
    };
  };
  const names = columns.map(({ name }) => name);
  return {
    columns: hasNamespaces ? ['Namespace', ...names] : names,
    rows: leafOf(view, printer).map(rowOf),
  };
}

function viewOf(view: View, unixUs: number): DashboardView {
  const { on, place, objects, isWatched, refusal, leaf, access, output } = view;
  const isOne = place.name !== '';
  const rowCount = isOne ? 0 : (objects?.size ?? 0);
  return {
    on,
    isLoading: objects === null && refusal === null,
    isWatched,
    refusal,
    ...(isOne ? { columns: [], rows: [] } : tableOf(view, unixUs)),
    rowCount,
    leaf,
    leafCount: Math.max(1, Math.ceil(rowCount / ROWS)),
    object: isOne ? ([...(objects ?? [])][0]?.[1] ?? null) : null,
    access,
    output,
  };
}

/** Most of what the browser hears changes nothing that is shown: the same view has the same picture. */
const drawn = new WeakMap<View, DashboardView>();

function drawnView(view: View, unixUs: number): DashboardView {
  const known = drawn.get(view) ?? viewOf(view, unixUs);
  drawn.set(view, known);
  return known;
}

export function browserViewState(config: BrowserConfig, state: BrowserState, nowUs: number): ViewState {
  const { copied, user, awaited, calls, outcome, view, requests, epochSeconds } = state;
  const isSigningIn =
    awaited !== '' ||
    calls.values().some(({ purpose }) => purpose.for === 'page' || purpose.for === 'sign-in');
  const page: DashboardPage = {
    url: `http://${serverEndpointOf(config, state)}/`,
    copied: copied?.account ?? '',
    user,
    isSigningIn,
    outcome,
    view: view === null ? null : drawnView(view, epochSeconds * 1_000_000 + nowUs),
    requests: requests.map(({ number: _number, ...request }) => request),
  };
  return {
    id: config.id,
    kind: 'browser',
    title: 'Browser',
    place: '',
    status: 'ready',
    waitingFor: null,
    badges: [],
    gauges: [],
    rows: [],
    charts: [],
    timers: [],
    detail: { kind: 'browser', page },
  };
}
