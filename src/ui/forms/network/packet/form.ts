/** The nodes open, and a request is followed through their kernels. */
import { asLessonStep } from '../../../narration/story-step.ts';
import { QUIET } from '../../../shapes/basics.ts';
import { defineForm } from '../../declare.ts';
import type { FormReading } from '../../form.ts';
import { declaration } from './declaration.ts';
import { drawCni } from './cni.ts';
import { placeNodes } from './layout.ts';
import { modesDrawing } from './modes.ts';
import { isMode, packetStepOf } from './packet-step.ts';
import { phasesAt } from './phases.ts';
import { pictureOf, rowOf, rulesBefore } from './picture.ts';
import { drawGates, drawQuestion, drawRequest } from './request.ts';
import { drawStations, isSync, type Scene } from './scene.ts';
import { drawStream } from './stream.ts';
import { drawWatch, drawWrite } from './sync.ts';
import { drawWiring } from './wiring.ts';

const STACKED_BELOW = 860;

function drawNodes(scene: Scene): void {
  const { step, rows, reading } = scene;
  placeNodes(scene);
  drawWiring(scene);
  drawStations(scene);
  for (const open of rows) {
    drawCni(scene, open);
    if (isSync(step)) drawWatch(scene, open);
    if (isSync(step) || reading.has('with:write')) drawWrite(scene, open);
  }
  if (step.connection) drawGates(scene, step.connection);
  if (step.stream.length > 0) drawStream(scene);
  else if (step.connection) drawRequest(scene, step.connection);
  else if (reading.has('hide:source')) drawQuestion(scene);
}

const previousStepOf = ({ trace, stepBefore: before }: FormReading) =>
  before?.form?.name === 'packet'
    ? packetStepOf(trace, { subjects: [], ...before, views: before.form.keys })
    : undefined;

export const packetForm = defineForm(declaration, (reading) => {
  const { trace, cluster, subjects, sinceUs, us } = reading;
  const { event = 0, standUs = us } = asLessonStep(reading.step)?.recalled ?? reading.step ?? {};
  const step = packetStepOf(trace, { event, standUs, views: reading.keys, subjects });
  if (step === undefined) return undefined;
  const [picture, { part, connection }] = [pictureOf(reading, step), step];
  if (connection ? !rowOf(picture, connection.node) : picture.rows.length === 0) return undefined;
  const previous = previousStepOf(reading);
  const service = cluster.get(step.service?.key ?? '');
  const colour = service ? cluster.colourOf(service) : QUIET;
  const before = part === 'rules' ? rulesBefore(trace, picture, sinceUs) : undefined;
  const draw = isMode(part) && connection ? modesDrawing(reading, picture, connection) : drawNodes;
  return (sketch) => {
    const [progress, isStacked] = [sketch.play(), sketch.area.width < STACKED_BELOW];
    draw({
      ...picture,
      at: phasesAt(step, previous, progress),
      sketch,
      scale: sketch.scale,
      reading,
      t: reading.t,
      isStacked,
      colour,
      progress,
      before,
      stations: new Map(),
    });
  };
});
