/** The two halves of a webhook call, for the scene and for kube-apiserver's inside view. */
import { glide, ramp } from '../../../diagram/easing.ts';
import { lerp } from '../../../diagram/geometry.ts';
import type { Route } from '../../../diagram/route.ts';
import { useText } from '../../../kit/i18n.ts';
import {
  hasFailed,
  isRejection,
  verdictOf,
  type WebhookCall,
} from '../../../trace/api-requests/webhook-calls.ts';
import { Fade, Place } from '../../shapes/basics.tsx';
import { FAILED } from '../../shapes/block.tsx';
import { Pill } from '../../shapes/cargo.tsx';
import { Trail } from '../../shapes/component.tsx';
import { REVIEW_COLOUR, replyTextOf } from './reply-text.ts';

export function colourOf(call: WebhookCall): string {
  if (isRejection(call)) return FAILED;
  const verdict = verdictOf(call);
  if (verdict === 'ignored' || verdict === 'not-simulated') return 'var(--st-warning)';
  return verdict === 'allowed' ? 'var(--st-ready)' : REVIEW_COLOUR;
}

interface DetourProps {
  readonly call: WebhookCall;
  /** From the gate to the Pod. */
  readonly route: Route;
  /** The review travels from 0 to 1, and the reply from 1 to 2. */
  readonly progress: number;
  /** How far from the gate the reply stops. */
  readonly restAt: number;
  /** How far from the route's end the review stops. */
  readonly holdAt?: number;
  readonly scale: number;
}

export function Detour({ call, route, progress, restAt, holdAt = 24, scale }: DetourProps) {
  const t = useText();
  const out = glide(progress, 0, 1);
  const isBack = progress > 1 && call.result !== undefined;
  // Without a response nothing travels back: the failure appears where the review got to.
  const isAnswered = call.server !== '' && call.result?.outcome !== 'timeout';
  const rest = Math.min(1, restAt / route.length);
  const hold = 1 - holdAt / route.length;
  const share = isBack && isAnswered ? lerp(hold, rest, glide(progress, 1.1, 1.8)) : hold * out;

  const colour = isBack ? (hasFailed(call) ? FAILED : colourOf(call)) : REVIEW_COLOUR;
  return (
    <g data-subject="webhook:call webhook:reply">
      <Trail route={route} share={out} colour={colour} hasHead={!isBack} />
      <Fade opacity={isBack ? ramp(progress, 1, 1.15) : ramp(progress, 0, 0.15)}>
        <Place at={route.at(share)} scale={scale}>
          <Pill
            text={isBack ? replyTextOf(call, t) : 'AdmissionReview'}
            colour={colour}
            isFilled={!isBack || isAnswered}
          />
        </Place>
      </Fade>
    </g>
  );
}
