// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/text/level_lines.h"

#include <numeric>

namespace millrace::ui {

namespace {

// Copies a text line by line, with fillers in between.
class FilledText
{
public:
    FilledText(const DisplayText &source, const PaneMarks &marks) : m_source(source), m_marks(marks)
    {
        m_result.isCut = source.isCut;
    }

    bool isChanged(size_t line) const
    {
        return line < m_marks.lines.size() && m_marks.lines[line] != LineChange::None;
    }
    // Does not count the empty line after the last line ending.
    int lineCount() const { return int(m_source.ends.size()) - m_source.text.endsWith(u'\n'); }
    bool isBefore(int line) const { return m_line < size_t(line); }
    bool isAtChange() const { return isChanged(m_line); }

    void addLine()
    {
        const qsizetype size = m_source.lineFrom(m_position).size();
        const int shift = int(m_result.text.size() - m_position);
        for (size_t at = m_result.folds.size();
             at < m_source.folds.size() && m_source.folds[at].start < m_position + size; ++at) {
            const TextFold &fold = m_source.folds[at];
            m_result.folds.push_back({fold.start + shift, fold.end + shift, fold.hidden});
        }

        m_result.text += QStringView(m_source.text).mid(m_position, size);
        m_result.unmasked += QStringView(m_source.unmasked).mid(m_position, size);
        m_position += size + 1;
        // A break after the last line must not add a character to the content.
        const LineEnd end = m_source.ends[m_line++];
        endLine(end == LineEnd::None ? LineEnd::Segment : end);
    }

    void addFiller() { endLine(LineEnd::Filler); }

    DisplayText take()
    {
        m_result.ends.push_back(LineEnd::None);
        return std::move(m_result);
    }

private:
    void endLine(LineEnd end)
    {
        m_result.text += u'\n';
        if (!m_source.unmasked.isEmpty())
            m_result.unmasked += u'\n';
        m_result.ends.push_back(end);
    }

    const DisplayText &m_source;
    const PaneMarks &m_marks;
    DisplayText m_result;
    size_t m_line = 0;
    qsizetype m_position = 0;
};

} // namespace

std::optional<std::array<DisplayText, 2>> levelLines(const ComparedText &before,
                                                     const ComparedText &after)
{
    const PaneComparison compared({before, after});
    if (!compared.areComparable(0, 1) || before.format.kind != after.format.kind)
        return std::nullopt;

    // Each line has a label of its own. One on the right then takes that of the line on the left
    // in which the same part begins or ends.
    FilledText left(before.text, compared.marks(0));
    FilledText right(after.text, compared.marks(1));
    std::vector<size_t> leftLabels(size_t(left.lineCount()));
    std::vector<size_t> rightLabels(size_t(right.lineCount()), SIZE_MAX);
    std::iota(leftLabels.begin(), leftLabels.end(), 0);
    const LineIndex leftLines(before.text.text);
    const LineIndex rightLines(after.text.text);
    const auto link = [&](int leftPosition, int rightPosition) {
        const size_t line = rightLines.lineOf(rightPosition);
        if (line < rightLabels.size() && rightLabels[line] == SIZE_MAX && !right.isChanged(line))
            rightLabels[line] = leftLines.lineOf(leftPosition);
    };
    const authoring::ContentStructure &was = compared.fields(0).structure();
    const authoring::ContentStructure &is = compared.fields(1).structure();
    for (int part = 1; part < int(was.parts.size()); ++part) {
        if (const int other = compared.counterpart({0, part}, 1); other >= 0) {
            link(was.part(part).start, is.part(other).start);
            link(was.part(part).end, is.part(other).end);
        }
    }

    std::optional<authoring::IndexPairs> level = authoring::commonSubsequence(leftLabels,
                                                                              rightLabels);
    if (!level)
        return std::nullopt;

    level->emplace_back(left.lineCount(), right.lineCount());
    for (const auto &[leftLine, rightLine] : *level) {
        while (left.isBefore(leftLine) || right.isBefore(rightLine)) {
            const bool isOnlyLeft = left.isBefore(leftLine)
                && (left.isAtChange() || !right.isBefore(rightLine));
            const bool isOnlyRight = !isOnlyLeft
                && (right.isAtChange() || !left.isBefore(leftLine));
            isOnlyRight ? left.addFiller() : left.addLine();
            isOnlyLeft ? right.addFiller() : right.addLine();
        }
        if (leftLine < left.lineCount()) {
            left.addLine();
            right.addLine();
        }
    }
    return std::array{left.take(), right.take()};
}

} // namespace millrace::ui
