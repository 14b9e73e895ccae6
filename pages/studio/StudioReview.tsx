// The review and the map in the studio. A tested fix edits the text as one step of undo.
import type { Signal } from '@preact/signals';
import type { Candidate, Finding, RunRecord } from '../generated/schema.ts';
import { Review } from '../view/Review.tsx';
import type { Draft } from './design_edits.ts';
import type { Designer } from './designer.ts';
import type { Applied } from './ReviewStatus.tsx';
import type { Search } from './search.ts';
import type { Studio } from './studio.ts';
import { changes_of_fix, with_changes } from './yaml/changes.ts';

export interface StudioReviewProps {
  studio: Studio;
  search: Search;
  designer: Designer;
  record: RunRecord;
  applied: Signal<Applied | undefined>;
  show_run: () => void;
}

export function StudioReview({ studio, search, designer, record, applied, show_run }: StudioReviewProps) {
  const apply = ({ fix, decision }: Finding, makes_variant = false) => {
    let before = '';
    const write = ({ text, variant }: Draft) => {
      before = text;
      return with_changes(text, variant, changes_of_fix(fix));
    };
    void designer.edit({ name: 'fixed', is_variant: makes_variant, write }).then((is_made) => {
      if (is_made && !makes_variant) applied.value = { text: decision?.fix ?? '', before, after: studio.text.value };
    });
  };
  const play = (failures: Candidate[]) => {
    studio.play(failures);
    show_run();
  };
  const reports = search.designs.value;
  const actions = {
    is_stale: search.is_stale.value,
    is_final: search.is_final.value,
    is_searching: search.searched.value !== undefined,
    seek_all_limits: () => { search.seek_all_limits(); },
    can_apply: ({ fix }: Finding) => changes_of_fix(fix).length > 0,
    apply,
    can_make_variant: studio.variant.value === '',
    play,
    design: reports.findIndex((report) => report === search.report.value),
    show_design: (variant: string) => designer.show(variant),
  };
  return (
    <Review designs={reports.map((report) => ({ search: report }))} record={record} is_first actions={actions}>
      <p class="review-hint hint">
        To change the design, edit the text, or <button type="button" class="review-link" onClick={show_run}>design on the map</button>.
        {reports.length === 1 && studio.variants.value.some(Boolean) && ' Choose a variant at the top to compare its review with this one.'}
      </p>
    </Review>
  );
}
