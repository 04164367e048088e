/** Karmada divides one Deployment's replicas among its member clusters. */
import { allOf } from '../../../protocol/evidence.ts';
import { column, row } from '../../diagram/box.ts';
import { rowOf } from '../../diagram/geometry.ts';
import { wayBetween } from '../../forms/parts/connect.ts';
import {
  API_COLOUR,
  cargoBox,
  drawPanel,
  replicasBox,
  sheetBox,
  SOFT,
} from '../../pictures/map/board-shapes.ts';
import { wayToMember } from '../../pictures/map/federation-frame.ts';
import { drawMembers } from '../../pictures/map/federation-member.ts';
import type { FederationPose } from '../../pictures/map/federation-pose.ts';
import { centred, code, word } from '../../shapes/basics.ts';
import { after, type Picture, WELL } from './parts.ts';

const TURNS = 2;

export const divisionPicture =
  (pose: FederationPose): Picture =>
  (board) => {
    const [{ t, font }, { members, template, colour }] = [board, pose];
    const karmada = board.area([0, 0, 540, 414], [0, 0, 360, 282]);
    const note = pose.isExample && word(t('map.federation.example'), font.text, SOFT);
    drawPanel(board, karmada, { id: 'karmada', name: 'Karmada', symbol: 'system', accent: API_COLOUR }, note);
    const replicas = row({ justify: 'centre' }, replicasBox(template.replicas, colour, board.pick(44, 28)));
    const record = board.put(
      sheetBox(board, { ...template, key: 'template', colour }, replicas),
      board.area([14, 50, 512, 140], [8, 32, 344, 92]),
    );
    const { write } = pose.messages.divide;
    const places = rowOf(
      board.area([14, 280, 512, 122], [8, 184, 344, 90]),
      members.length,
      board.pick(10, 5),
    );
    for (const [i, { name, assigned }] of members.entries()) {
      const share = centred(
        { id: `share ${name}`, evidence: assigned?.evidence, gap: 6, paint: WELL },
        code(name, font.value),
        after(0, TURNS, column({}, replicasBox(assigned?.replicas ?? 0, colour, board.pick(34, 22)))),
      );
      const label = i === 1 && { number: 1, verb: t('architecture.divide') };
      board.trail(`divide ${name}`, wayBetween(record, board.put(share, places[i] ?? record), 0, 0.5), {
        evidence: write && allOf(write, template.evidence),
        ...label,
        turn: [0, TURNS],
      });
    }
    for (const [i, [{ name, messages }, hub]] of drawMembers({ ...pose, board, isTour: true }).entries()) {
      const way = wayToMember(board, karmada, hub);
      const label =
        i === 0 &&
        ({
          number: 2,
          verb: t('map.federation.push'),
          side: board.pick('above', 'right'),
          at: board.pick(board.at(612, 207), board.at(180, 306)),
        } as const);
      board.trail(`push ${name}`, way, {
        evidence: messages.push,
        ...label,
        turn: [1, TURNS],
        cargo: cargoBox(colour),
      });
    }
  };
