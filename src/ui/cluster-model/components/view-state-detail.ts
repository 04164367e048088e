/** Reads the detail of a view state, narrowed by kind. */
import type { ViewState, ViewStateDetail } from '../../../protocol/view-state.ts';

/** The detail of a face if it is of this kind. */
export function viewStateDetailOf<K extends ViewStateDetail['kind']>(
  viewState: ViewState | undefined,
  kind: K,
): Extract<ViewStateDetail, { kind: K }> | undefined {
  return viewState?.detail.kind === kind
    ? (viewState.detail as Extract<ViewStateDetail, { kind: K }>)
    : undefined;
}
