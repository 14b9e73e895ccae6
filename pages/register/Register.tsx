// A risk register. All its words and figures come from the program.
import type { JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { RiskRegister } from '../generated/schema.ts';
import { is_printing } from '../view/paper.ts';
import { SaveSvg } from '../view/SaveSvg.tsx';
import { useHeadline } from '../view/Title.tsx';
import { Open, Piece, Shown, type TryRemedy } from './Cells.tsx';
import { Balance, Scale, TippingPoints } from './Decision.tsx';
import { folded, layout_of, PAPER_WIDTH } from './layout.ts';
import { Proposals } from './Proposals.tsx';
import { Risks } from './Risks.tsx';
import { Targets } from './Targets.tsx';

function Key({ register: { guessed_share, designs, tipping_points } }: { register: RiskRegister }): JSX.Element {
  return (
    <p class="rr-key">
      {guessed_share && <span><span class="poor">~</span> guessed frequency ({guessed_share} of the loss)</span>}
      <span><Open>?</Open> a value is not set</span>
      <span><b>+3 more</b> targets with the same harm</span>
      {designs[0].targets_met && <span><span class="rr-track rr-budget"><Piece kind="rr-kept" width={13} /><Piece kind="rr-over" width={9} /></span> error budget, and beyond</span>}
      {designs.length > 1 && <span><span class="rr-track"><Piece kind="rr-kept" width={11} /><Piece kind="rr-saved" width={11} /></span> loss kept, and saved</span>}
      {tipping_points.some(({ factor }) => factor) && <span><Scale factor={8} trend="TREND_SAME" /> the guess, and where it tips</span>}
      <span>Means, rounded.</span>
    </p>
  );
}

/** With `leads`, it has the title of the page. With `try_remedy`, each remedy has a button. */
export function Register({ register, leads, try_remedy }: { register: RiskRegister; leads: boolean; try_remedy?: TryRemedy }): JSX.Element {
  const element = useRef<HTMLElement>(null);
  const [width, set_width] = useState(0);
  const [chosen, choose] = useState(1);
  const [shows_all, show_all] = useState(false);
  useLayoutEffect(() => {
    const measure = (): void => set_width(element.current!.offsetWidth);
    const observer = new ResizeObserver(measure);
    observer.observe(element.current!);
    measure();
    return () => observer.disconnect();
  }, []);
  const layout = layout_of(register, is_printing.value ? PAPER_WIDTH : width, chosen);
  const { designs, sections, notes } = register;
  // On paper, the first sheet has the decision, and the next has the risks that it sums up.
  const appendix = is_printing.value && !shows_all ? sections.filter((section) => folded(register, section, layout.most_risks).risks.length < section.risks.length) : [];
  const Title = useHeadline(leads);
  return (
    <section ref={element} class={`risk-register ${layout.is_narrow ? 'rr-narrow' : ''}`} style={{ '--designs': layout.columns.length }} aria-label="Risk register">
      <p class="rr-subject">{register.subject}</p>
      <Title class="rr-headline">{register.headline}</Title>
      {register.recommendation && <p class="rr-recommendation">{register.recommendation}</p>}
      {layout.columns.length < designs.length && <Proposals register={register} columns={layout.columns} choose={choose} />}
      <Shown.Provider value={{ ...layout, register, try_remedy, ...(shows_all && { most_risks: Infinity }) }}>
        <div class="rr-sheet">
          <div role="table" aria-label="Targets and risks">
            {register.journeys.length > 0 && <Targets />}
            {sections.map((section) => <Risks key={section.unit} section={section} />)}
          </div>
          <div class="rr-last"><div role="table" aria-label="Balance"><Balance /></div><TippingPoints /></div>
        </div>
      </Shown.Provider>
      <Key register={register} />
      <dl class="rr-notes">
        {notes.filter(({ is_detail }) => shows_all || is_printing.value || !is_detail).map(({ label, text }) => <div key={text}><dt>{label}</dt><dd>{text}</dd></div>)}
      </dl>
      {appendix.length > 0 && (
        <Shown.Provider value={{ ...layout, register, most_risks: Infinity }}>
          <h2 class="rr-appendix">Every risk</h2>
          <div class="rr-sheet" role="table">{appendix.map((section) => <Risks key={section.unit} section={section} />)}</div>
        </Shown.Provider>
      )}
      <button type="button" class="fold" aria-expanded={shows_all} onClick={() => show_all(!shows_all)}>{shows_all ? 'Show less' : 'Show every risk and note'}</button>
      <SaveSvg name="register" />
    </section>
  );
}
