/** The message bridge to the host page: reports the session's state and handles the host's requests. */
import { translatorFor } from '../../ui/kit/i18n.ts';
import { storyStepAt } from '../../ui/narration/story-step.ts';
import type { Session } from '../../ui/session/session.ts';
import { goToStep } from '../steps/go-to-step.ts';
import './texts.ts';
import { embedSteps } from '../steps/embed-steps.ts';
import { parseEmbedRequest, type EmbedRequest } from './embed-request.ts';
import { latestPromptAt } from '../../ui/session/player/chapters.ts';
import { playFirstPod } from './first-pod.ts';

/** What the surrounding page hears. Instants are seconds of the cluster's time. */
export type EmbedNotification =
  | { readonly orrery: 'ready'; readonly seconds: number }
  | {
      readonly orrery: 'step';
      /** The first is 1. */
      readonly number: number;
      readonly sentence: string;
      readonly why: string;
      readonly seconds: number;
    }
  | { readonly orrery: 'instant'; readonly seconds: number; readonly playing: boolean }
  | { readonly orrery: 'end'; readonly seconds: number }
  | { readonly orrery: 'problem'; readonly text: string };

const INSTANT_EVERY_MS = 250;

const secondsOf = (us: number): number => Math.floor(us) / 1_000_000;

/** Lets the surrounding page hear what a session that is ready shows from now on. Answers with what to do with its messages. */
export function connectHostPage(
  session: Session,
  notify: (news: EmbedNotification) => void,
  nowInMs: () => number = () => performance.now(),
): (data: unknown) => void {
  const { playhead } = session;
  let told = { step: '', instant: '', atMs: Number.NEGATIVE_INFINITY };

  const notifyStep = () => {
    const storyStep = session.state.hasActed ? storyStepAt(session.storySteps, playhead.us) : undefined;
    const step = storyStep === undefined ? '' : `${storyStep.atUs} ${storyStep.what.code}`;
    if (step === told.step) return;
    told = { ...told, step };
    const number = storyStep === undefined ? 0 : embedSteps(session).indexOf(storyStep) + 1;
    if (storyStep === undefined || number === 0) return;
    const t = translatorFor(session.state.locale);
    const seconds = secondsOf(playhead.us);
    notify({ orrery: 'step', number, sentence: t.say(storyStep.what), why: t.say(storyStep.why), seconds });
    if (storyStep.ending !== undefined) notify({ orrery: 'end', seconds });
  };

  const notifyInstant = () => {
    const { playing } = playhead;
    const instant = `${playing} ${Math.floor(playhead.us)}`;
    const isSoon = playing && told.instant.startsWith('true') && nowInMs() - told.atMs < INSTANT_EVERY_MS;
    if (instant === told.instant || isSoon) return;
    told = { ...told, instant, atMs: nowInMs() };
    notify({ orrery: 'instant', seconds: secondsOf(playhead.us), playing });
  };

  notify({ orrery: 'ready', seconds: secondsOf(playhead.us) });
  playhead.subscribe(() => {
    notifyStep();
    notifyInstant();
  });
  return (data) => {
    const request = parseEmbedRequest(data);
    if (request === null) return;
    if ('problem' in request)
      notify({ orrery: 'problem', text: translatorFor(session.state.locale).say(request.problem) });
    else void session.whenCurrent({ kind: 'playback' }, () => grant(session, request));
  };
}

/** The host counts steps, which Live does not have. */
async function openChapter(session: Session): Promise<void> {
  const { playhead, player, state, wholeTrace } = session;
  const prompt =
    latestPromptAt(wholeTrace, playhead.us) ?? latestPromptAt(wholeTrace, Number.POSITIVE_INFINITY);
  if (prompt !== undefined) await player.play([prompt], { staysOpen: true, atUs: 0 });
  else if (!state.hasActed) await playFirstPod(session, 0);
}

async function seek(session: Session, wantedUs: number): Promise<void> {
  const { playhead, player, state } = session;
  const steps = state.replay?.story.steps ?? [];
  const lastUs = steps.at(-1)?.standUs ?? Number.POSITIVE_INFINITY;
  // An embed of a replay has only that story.
  const isConfined = state.replay?.returnUs !== undefined;
  const us = isConfined ? Math.min(wantedUs, lastUs) : wantedUs;
  playhead.pause();
  if (!isConfined && (us > lastUs || us < (steps[0]?.atUs ?? 0))) player.rewind();
  await session.waitForFrontier(us);
  playhead.seek(us);
}

async function grant(session: Session, request: EmbedRequest): Promise<void> {
  const { playhead, player } = session;
  if (request.orrery === 'pause') return playhead.pause();
  if (request.orrery === 'seek') return seek(session, Math.round(request.seconds * 1_000_000));
  const isNew = playhead.isLive;
  if (isNew) await openChapter(session);
  if (request.orrery === 'step') return goToStep(session, request.number);
  if (request.orrery === 'play') return playhead.play();
  if (isNew) return goToStep(session, 1);
  // The host counts its commands, so each must advance one step.
  if (request.orrery === 'next') playhead.finishMotion();
  player.step(request.orrery === 'next' ? 1 : -1);
}
