/** Decides what a place with a cluster shows, for its view. */
import { isComponent } from '../ui/session/inspection.ts';
import { clickedCitationOf } from '../ui/session/citation.ts';
import { isArchitectureAlone, tourOf, viewOf } from '../ui/session/canvas.ts';
import { arePanelsOpen, usesDrawer, showsPrompt } from '../ui/session/open-terminal.ts';
import { isPlaceReady } from '../ui/session/place.ts';
import { isPresentationLayout } from '../ui/session/presenting.ts';
import type { SessionState } from '../ui/session/state.ts';
import { permits } from '../ui/session/permissions.ts';
import type { CaptionLook } from '../ui/panels/caption/session-player.tsx';

export interface PageLayout {
  /** Only the map, the terminal and the presenter's player. */
  readonly isPresentation: boolean;
  readonly isComparison: boolean;
  readonly caption: CaptionLook | null;
  readonly hasTransport: boolean;
  /** A lesson's questions and feedback are in the caption band. */
  readonly hasBandCallout: boolean;
  /** `collapsed` leaves the tabs. */
  readonly panels: 'open' | 'collapsed' | null;
  /** One line of the terminal, between the canvas and the player. */
  readonly hasPrompt: boolean;
  readonly isDrawer: boolean;
  /** The panels are a column to the left of the canvas. */
  readonly isBeside: boolean;
  /** The lesson editor takes the right of the window, and only the canvas is beside it. */
  readonly isDocked?: true;
  /** The Evidence panel. In a close-up, only a selection that was made there opens it. */
  readonly side: 'inspector' | 'xray-inspector' | null;
}

export interface LayoutInput {
  readonly isNarrow: boolean;
  /** On a phone, Learn has no room for the transport beside its caption. */
  readonly isPhone: boolean;
  readonly hasSelection: boolean;
}

const BESIDE_EDITOR: PageLayout = {
  isPresentation: false,
  isComparison: false,
  caption: null,
  hasTransport: false,
  hasBandCallout: false,
  panels: null,
  hasPrompt: false,
  isDrawer: true,
  isBeside: false,
  isDocked: true,
  side: null,
};

export function pageLayoutOf(state: SessionState, input: LayoutInput): PageLayout {
  const layout = state.overlay === 'lesson-maker' ? BESIDE_EDITOR : usualLayoutOf(state, input);
  if (isPlaceReady(state)) return layout;
  // Until the place is ready, only a terminal whose commands will run there is shown.
  const takesInput = state.place.kind === 'playground' || state.place.kind === 'what-if';
  const terminal = takesInput ? {} : { panels: null, hasPrompt: false, isBeside: false };
  return { ...layout, ...terminal, caption: null, hasTransport: false, side: null };
}

function usualLayoutOf(state: SessionState, input: LayoutInput): PageLayout {
  const isPresentation = isPresentationLayout(state);
  const isComparison = state.compare !== null;
  const isDrawer = usesDrawer(state);
  const isOpen = arePanelsOpen(state);
  const hasStoryLayout = permits(state, 'story') || isPresentation;
  const isBeside = isBesideTerminal(state, input);
  const hasCaption = !isComparison && needsCaption(state);
  const isStory = isPresentation || (hasStoryLayout && isStoryShown(state));
  const side = isComparison ? null : sideOf(state, input);
  const caption = hasCaption ? captionOf(state, isStory && !isOpen) : null;
  return {
    isPresentation,
    isComparison,
    caption,
    hasTransport: hasTransportOf(state, isStory, input.isPhone && hasCaption, {
      isBeside,
      isPhone: input.isPhone,
    }),
    hasBandCallout: hasBandCalloutOf(state, input, caption),
    panels: panelsOf(state, isDrawer && hasStoryLayout),
    // The playlist page prints its slides from this one.
    hasPrompt: showsPrompt(state) && state.overlay !== 'playlists',
    isDrawer,
    isBeside,
    side,
  };
}

function panelsOf(state: SessionState, hidesTabs: boolean): PageLayout['panels'] {
  if (arePanelsOpen(state)) return 'open';
  return hidesTabs || showsPrompt(state) ? null : 'collapsed';
}

/** The terminal keeps its side in every view. One that needs the whole width only folds it. */
const isBesideTerminal = (state: SessionState, { isNarrow }: LayoutInput): boolean =>
  !isNarrow && !permits(state, 'story') && !isPresentationLayout(state);

const hasBandCalloutOf = (state: SessionState, input: LayoutInput, caption: CaptionLook | null): boolean =>
  (state.place.kind === 'lesson' || state.place.kind === 'counterexample') &&
  !input.isNarrow &&
  (isPresentationLayout(state) || caption === 'story');

const needsCaption = (state: SessionState): boolean =>
  !isPresentationLayout(state) && (state.replay !== null || !isArchitectureAlone(state));

const isStoryShown = (state: SessionState): boolean => state.compare === null && !isArchitectureAlone(state);

function hasTransportOf(
  state: SessionState,
  isStory: boolean,
  hasPhoneCaption: boolean,
  { isBeside, isPhone }: { readonly isBeside: boolean; readonly isPhone: boolean },
): boolean {
  // Present has a player of its own size.
  if (isPresentationLayout(state)) return false;
  // The tour has a progress bar of its own, and its pictures are of past instants.
  if (tourOf(state) !== null && isArchitectureAlone(state)) return false;
  if (isBeside) return true;
  // The map has its own Back and Next, and needs a phone's whole height.
  if (isPhone && isArchitectureAlone(state)) return false;
  return state.replay !== null || !(isStory || (hasPhoneCaption && permits(state, 'story')));
}

function captionOf(state: SessionState, isLarge: boolean): CaptionLook | null {
  if (state.replay !== null) return 'slim';
  if (permits(state, 'story')) return isLarge ? 'story' : 'line';
  return state.isLive && state.canvas.kind !== 'decision' ? null : 'slim';
}

/** Whether the selection is one for the Evidence panel. Where it is not, a component gets a bar over the canvas. */
export function isForPanel(state: SessionState, isNarrow: boolean): boolean {
  const { selection } = state;
  if (state.compare !== null || state.overlay === 'lesson-maker') return false;
  if (clickedCitationOf(selection) !== undefined) return true;
  // The map describes a card in place.
  if (isArchitectureAlone(state)) return false;
  if (!isComponent(selection) || selection?.from !== undefined) return true;
  if (isPresentationLayout(state)) return false;
  return !isNarrow || !usesDrawer(state) || viewOf(state) === 'objects' || state.canvas.kind === 'inside';
}

function sideOf(state: SessionState, { isNarrow, hasSelection }: LayoutInput): PageLayout['side'] {
  if (state.canvas.kind === 'decision' || state.canvas.kind === 'inside') return 'xray-inspector';
  return hasSelection && isForPanel(state, isNarrow) ? 'inspector' : null;
}
