/** A new endpoint reaches the kube-proxy of every node, which adds it to the kernel's rule. */
import { counted, type Evidence } from '../../../protocol/evidence.ts';
import { type Box, column, row, SPACER } from '../../diagram/box.ts';
import { centreOf, point, type Rect, rightOf } from '../../diagram/geometry.ts';
import { wayBetween } from '../../forms/parts/connect.ts';
import { HIGHLIGHT } from '../../forms/parts/marks.ts';
import type { Board } from '../../pictures/map/board.ts';
import {
  API_COLOUR,
  cargoBox,
  chipBox,
  drawNode,
  drawPanel,
  fieldBox,
  nameBox,
  programBox,
  sheetBox,
  SOFT,
  stackOf,
  stampBox,
} from '../../pictures/map/board-shapes.ts';
import { PURPOSES } from '../../pictures/map/look.ts';
import { centred, code, word } from '../../shapes/basics.ts';
import { nodeShape } from '../../shapes/things/node.ts';
import {
  after,
  arrowBox,
  type Arrows,
  CARD,
  drawControlPlane,
  type Picture,
  type TourPod,
  WELL,
} from './parts.ts';

const TURNS = 2;
const FOLDED_MAX = 2;
const { colour: PACKET_COLOUR } = PURPOSES.traffic;

interface SyncedNode extends Arrows<'watch' | 'write' | 'rules'> {
  readonly name: string;
}

export interface RuleChange {
  readonly records: Arrows<'service' | 'slice'>;
  readonly storing: Evidence | undefined;
  readonly service: string;
  readonly serviceAddress: string;
  readonly endpointCount: number;
  /** At most three. The new one is the last. */
  readonly addresses: readonly string[];
  readonly added: TourPod;
  /** Those whose kube-proxy has written the rule. */
  readonly nodes: readonly [SyncedNode, ...SyncedNode[]];
}

function recordsBox(board: Board, { records, service, serviceAddress, addresses, added }: RuleChange): Box {
  const [{ font, t, isNarrow }, { colour }] = [board, added];
  const rows = addresses.map((address) =>
    row(
      { gap: 4, padding: [0, 4], ...(address === added.address && { paint: HIGHLIGHT }) },
      code(address, font.value),
      SPACER,
      address === added.address && stampBox(t('architecture.added'), board.pick(15, 13)),
    ),
  );
  const address = isNarrow ? code(serviceAddress, font.value) : fieldBox(board, 'clusterIP', serviceAddress);
  return (isNarrow ? row : column)(
    { gap: 7, align: 'stretch' },
    {
      ...sheetBox(
        board,
        { key: 'service', kind: 'Service', name: service, colour, evidence: records.service },
        address,
      ),
      gap: 0,
    },
    {
      ...sheetBox(
        board,
        { key: 'slice', kind: 'EndpointSlice', name: '', colour, evidence: records.slice },
        ...rows,
      ),
      gap: 2,
    },
  );
}

/** The Service IP fans out to the Pod IPs. */
function drawRule(board: Board, area: Rect, { serviceAddress, addresses, added, nodes }: RuleChange): void {
  const evidence = nodes[0].rules;
  const { font, t } = board;
  drawPanel(board, area, {
    id: 'kernel',
    name: t('architecture.name.kernel'),
    symbol: 'kernel',
    paint: WELL,
  });
  const addressBox = (id: string, kind: 'serviceIp' | 'podIp', address: string, isNew = false) =>
    centred(
      { id, evidence, paint: isNew ? { ...CARD, ...HIGHLIGHT } : CARD },
      row(
        { gap: 6 },
        word(t(`architecture.fact.${kind}`), font.text, SOFT),
        isNew && stampBox(t('architecture.added'), board.pick(15, 13)),
      ),
      code(address, font.value),
    );
  const service = board.put(
    addressBox('rule', 'serviceIp', serviceAddress),
    board.area([806, 188, 190, 80], [16, 410, 130, 50]),
  );
  const places = stackOf(
    board.area([1076, 96, 178, 264], [214, 358, 130, 154]),
    addresses.length,
    board.pick(10, 5),
  );
  for (const [i, address] of addresses.entries()) {
    const [place, isNew] = [places[i] ?? service, address === added.address];
    const box = addressBox(`target ${i}`, 'podIp', address, isNew);
    board.put(isNew ? after(1, TURNS, box) : box, place);
    const [from, to, x] = [centreOf(service).y, centreOf(place).y, (rightOf(service) + place.x) / 2 - 6];
    const bends = Math.abs(from - to) < 1 ? [] : [point(x, from), point(x, to)];
    board.trail(`choice ${i}`, [point(rightOf(service), from), ...bends, point(place.x, to)], {
      evidence,
      colour: PACKET_COLOUR,
      width: 3,
      ...(isNew && { span: [0.85, 0.95] }),
    });
  }
}

const foldedBox = (
  board: Board,
  { name: node, write, rules }: SyncedNode,
  { serviceAddress, endpointCount }: RuleChange,
): Box =>
  row(
    { ...nodeShape(node, { emphasis: 'normal' }), gap: 12, padding: [0, 14] },
    nameBox({ id: node, name: node, symbol: 'node' }, board.font.title),
    chipBox(board, { id: `proxy ${node}`, name: 'kube-proxy', symbol: 'proxy', accent: API_COLOUR }),
    arrowBox(board, API_COLOUR, write),
    row(
      { evidence: rules, gap: 8, grow: 1, justify: 'centre', padding: [7, 10], paint: WELL },
      code(serviceAddress, board.font.text),
      arrowBox(board, PACKET_COLOUR, rules),
      after(
        1,
        TURNS,
        word(board.t('architecture.podIps', { n: endpointCount }), board.font.text, 'var(--t1)'),
      ),
    ),
  );

export const rulesPicture =
  (change: RuleChange): Picture =>
  (board) => {
    const [{ t, font, isNarrow }, [open, ...others]] = [board, change.nodes];
    const hub = drawControlPlane(board, recordsBox(board, change), 124, change.storing);
    drawNode(board, board.area([480, 0, 800, 390], [0, 212, 360, 312]), open.name);
    const proxy = board.put(
      programBox(
        board,
        { id: 'proxy', name: 'kube-proxy', symbol: 'proxy', accent: API_COLOUR },
        !isNarrow && word(t('architecture.role.kube-proxy'), font.text, SOFT),
      ),
      board.area([494, 48, 176, 328], [110, 240, 242, 40]),
    );
    const kernel = board.area([792, 48, 474, 328], [8, 326, 344, 192]);
    drawRule(board, kernel, change);
    const watch = { isDotted: true, turn: [0, TURNS], cargo: cargoBox(change.added.colour, true) } as const;
    const way = wayBetween(hub, proxy, 0, board.pick(0.45, 0.3));
    const at = board.pick(point(board.at(405, 0).x, way[0].y), point(way[0].x, board.at(0, 193).y));
    board.trail('watch', way, { evidence: open.watch, ...watch, at, number: 1, verb: t('map.watch') });
    board.trail('write', wayBetween(proxy, kernel, 0, board.pick(0.55, 0.3)), {
      evidence: open.write,
      number: 2,
      verb: t('map.write'),
      turn: [1, TURNS],
    });
    if (isNarrow)
      return board.label(
        'same',
        {
          ...word(t('architecture.sameRule', { n: others.length }), font.text, SOFT),
          evidence: counted(others.map(({ rules }) => ({ evidence: rules }))),
        },
        board.at(180, 538),
      );
    for (const [i, node] of others.slice(0, FOLDED_MAX).entries()) {
      const area = board.put(foldedBox(board, node, change), board.area([480, 400 + i * 75, 800, 65]));
      const { y } = centreOf(area);
      board.trail(`watch ${node.name}`, [way[0], point(at.x, at.y), point(at.x, y), point(area.x, y)], {
        ...watch,
        evidence: node.watch,
      });
    }
  };
