/** What the scheduler's view shows beside its nodes, or in their place if there are many. */
import { ramp } from '../../diagram/easing.ts';
import { COLUMN_NODES_MAX } from '../layout.ts';
import { Fade } from '../shapes/basics.tsx';
import { Funnel } from './funnel.tsx';
import { type DecisionProps, SchedulerResult } from './scheduler-view.tsx';
import { ScoreBars } from './score-bars.tsx';
import { Verdicts } from './verdicts.tsx';

export function Deciding(props: DecisionProps) {
  const { openness } = props.deciding;
  return (
    <>
      {props.frame.nodes.length > COLUMN_NODES_MAX ? (
        <Fade opacity={ramp(openness, 0.5, 1)}>
          <Funnel {...props} />
        </Fade>
      ) : (
        <Fade opacity={openness}>
          <Verdicts {...props} />
          <ScoreBars {...props} />
        </Fade>
      )}
      <SchedulerResult {...props} />
    </>
  );
}
