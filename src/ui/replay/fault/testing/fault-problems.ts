/** Checks what every story of a fault promises, beyond `storyProblems`. */
import type { NoteEvent } from '../../../../protocol/trace.ts';
import { movedPlaces } from '../../../floor-plan/testing/moved-places.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { drawingFrameOf } from '../../../pictures/cluster/layout/form-places.ts';
import { AREAS } from '../../../scene/testing/story-problems.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { isDrawnStep } from '../../../story/stage-step.ts';
import { faultShots, faultStory } from '../fault-story.ts';
import { incidentOf } from '../incident.ts';
import type { Flow } from '../view.ts';

/** An inferred arrow says "would" and has a command that tests it. No other arrow says so. */
function flowProblems({ verb, evidence }: Flow): readonly string[] {
  const isTestable = evidence.kind === 'inferred' && evidence.test?.includes('undefined') === false;
  return verb.startsWith('would ') === isTestable ? [] : [`"${verb}" cites ${JSON.stringify(evidence)}`];
}

export function faultProblems(trace: TraceWindow, action: NoteEvent, t: Translate): readonly string[] {
  const incident = incidentOf(trace, action);
  const steps = faultStory(incident, t).filter(isDrawnStep);
  const moved = Object.entries(AREAS).flatMap(([name, area]) =>
    movedPlaces(steps.map(({ draw }) => drawingFrameOf(draw, area, true))).map(
      (id) => `${name}: ${id} moves`,
    ),
  );
  const flows = faultShots(incident, t).shots.flatMap(({ picture }) =>
    'subjects' in picture ? [] : (picture.flows ?? []),
  );
  return [...moved, ...flows.flatMap(flowProblems)];
}
