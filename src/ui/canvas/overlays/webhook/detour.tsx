/** The two halves of a webhook call: the review and the reply. */
import { glide, ramp } from '../../../diagram/easing.ts';
import { lerp, type Point } from '../../../diagram/geometry.ts';
import { routeThrough } from '../../../diagram/route.ts';
import { useText } from '../../../kit/i18n.ts';
import {
  hasFailed,
  isRejection,
  verdictOf,
  type WebhookCall,
} from '../../../trace/api-requests/webhook-calls.ts';
import { WireView } from '../../frame-view.tsx';
import { CentredBox } from '../cargo-view.tsx';
import { Fade, Place } from '../place.tsx';
import { TONES } from '../../../shapes/basics.ts';
import { pillBox } from '../../../shapes/cargo.ts';
import { REVIEW_COLOUR, replyTextOf } from '../../../forms/api/admission/reply-text.ts';

/** How far from the gate the reply stops, and how far from the Pod the review does. */
const DISTANCES = { reply: 86, review: 24 } as const;

function colourOf(call: WebhookCall): string {
  if (isRejection(call)) return TONES.bad;
  const verdict = verdictOf(call);
  if (verdict === 'ignored' || verdict === 'not-simulated') return 'var(--st-warning)';
  return verdict === 'allowed' ? 'var(--st-ready)' : REVIEW_COLOUR;
}

interface DetourProps {
  readonly call: WebhookCall;
  /** From the gate to the Pod. */
  readonly points: readonly Point[];
  /** The review travels from 0 to 1, and the reply from 1 to 2. */
  readonly progress: number;
}

export function Detour({ call, points, progress }: DetourProps) {
  const t = useText();
  const route = routeThrough(points);
  const out = glide(progress, 0, 1);
  const isBack = progress > 1 && call.result !== undefined;
  // Without a response nothing travels back: the failure appears where the review got to.
  const isAnswered = call.server !== '' && call.result?.outcome !== 'timeout';
  const rest = Math.min(1, DISTANCES.reply / route.length);
  const hold = 1 - DISTANCES.review / route.length;
  const share = isBack && isAnswered ? lerp(hold, rest, glide(progress, 1.1, 1.8)) : hold * out;

  const colour = isBack ? (hasFailed(call) ? TONES.bad : colourOf(call)) : REVIEW_COLOUR;
  return (
    <g data-subject="webhook:call webhook:reply">
      <WireView wire={{ id: call.uid, points, colour, width: 3, drawn: out, hasArrow: !isBack }} />
      <Fade opacity={isBack ? ramp(progress, 1, 1.15) : ramp(progress, 0, 0.15)}>
        <Place at={route.at(share)}>
          <CentredBox
            box={pillBox(isBack ? replyTextOf(call, t) : 'AdmissionReview', colour, !isBack || isAnswered)}
          />
        </Place>
      </Fade>
    </g>
  );
}
