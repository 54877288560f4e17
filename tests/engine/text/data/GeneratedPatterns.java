// SPDX-License-Identifier: GPL-3.0-or-later
// Generates patterns and texts, and prints what java.util.regex makes of them, for
// tst_generated_patterns.cpp. The arguments are the seed and the number of valid patterns.
//
// Each line is a JSON array of strings: a pattern, followed by pairs of a text and its result. An
// invalid pattern stands alone. A result has the groups of each find(), and then of matches().

import java.util.*;
import java.util.regex.*;

public class GeneratedPatterns {
    static final String[] rareCharacters = {"A", "B", "k", "K", "s", "_", " ", "\t", "-", "|", "^",
        "&", "]", ".", "#", "\n", "\r", "\r\n", "\13", "\u0085", "\u2028", "\u00a0", "\u00e9",
        "\u00c9", "\u00df", "\u017f", "\u212a", "\u03c3", "\u03a3", "\u03c2", "\u0301", "\u0663",
        "\u4e2d", "\ud83d\ude00"};
    static final String escapedCharacters = "\\t \\n \\r \\f \\e \\a \\x41 \\x{e9} \\x{1F600} "
        + "\\u00e9 \\uD83D\\uDE00 \\0141 \\012 \\cJ \\cM \\| \\. \\- \\^ \\\\ \\& \\] \\# \\_";
    static final String properties = "Lower Upper ASCII Alpha Digit Alnum Punct Graph Print Blank "
        + "Cntrl XDigit Space L Lu Ll Lo Mn N Nd P Pd Z Zs So C Cc LC LD L1 IsL IsLu gc=Ll IsLatin "
        + "IsGreek sc=Han script=Latn InGreek InBasicLatin blk=Arabic InLatin-1Supplement "
        + "IsAlphabetic IsLetter IsLowercase IsUppercase IsDigit IsPunctuation IsWhite_Space "
        + "IsIdeographic IsControl IsHex_Digit IsAlnum IsAlpha IsWord javaLowerCase javaUpperCase "
        + "javaWhitespace javaLetterOrDigit javaDigit javaSpaceChar javaISOControl "
        + "javaJavaIdentifierStart javaJavaIdentifierPart";
    // Java 19 changed word boundaries. Millrace follows Java 17.
    static final boolean isJava17 = Runtime.version().feature() == 17;

    static Random random;
    static int groups;
    static List<String> names = new ArrayList<>();

    static boolean chance(int percent) { return random.nextInt(100) < percent; }
    static String oneOf(String... choices) { return choices[random.nextInt(choices.length)]; }
    static String wordOf(String words) { return oneOf(words.split(" ")); }

    static String character() { return chance(65) ? wordOf("a a b b c 1") : oneOf(rareCharacters); }

    static String text() {
        StringBuilder text = new StringBuilder();
        for (int count = random.nextInt(12); count > 0; --count) text.append(character());
        return text.toString();
    }

    static String literal() {
        if (chance(10))
            return wordOf(escapedCharacters);
        if (chance(4))
            return "\\Q" + character() + oneOf("", ".", "*", "[", "\\", "1") + "\\E";
        String text = character();
        return "|^&].-".contains(text) ? "\\" + text : text;
    }

    static String namedClass() {
        return chance(55) ? wordOf("\\d \\D \\w \\w \\W \\s \\S \\h \\H \\v \\V \\pL \\PL")
                          : wordOf("\\p{ \\p{ \\P{") + wordOf(properties) + "}";
    }

    static String classItems(int depth) {
        StringBuilder items = new StringBuilder();
        for (int count = 1 + random.nextInt(3); count > 0; --count) {
            items.append(chance(40) ? literal()
                    : chance(35) ? wordOf("a-c a-z A-Z 0-9 J-b \\x00-\\x1f \u00e0-\u00ff \u03b1-\u03c9")
                    : chance(60) ? namedClass()
                    : depth < 2 && chance(70) ? characterClass(depth + 1)
                                              : wordOf("- ^ . $ | [:alpha:]"));
        }
        return items.toString();
    }

    static String characterClass(int depth) {
        String body = classItems(depth);
        while (depth < 2 && chance(15))
            body += "&&" + (chance(70) ? characterClass(depth + 1) : classItems(depth + 1));
        return (chance(25) ? "[^" : "[") + body + "]";
    }

    static String flags() {
        return wordOf("i i i iu iu s s m m md d x U iU is -i i-s -m u-x") + (chance(1) ? "c" : "");
    }

    static String group(int depth) {
        String opening = wordOf("( ( ( ( (?<name> (?: (?: (?> (?= (?! (?<= (?<= (?<! (?flags:");
        if (opening.equals("(") || opening.equals("(?<name>"))
            ++groups;
        if (opening.equals("(?<name>"))
            names.add("g" + groups);
        return opening.replace("name", "g" + groups).replace("flags", flags())
            + alternatives(depth + 1) + ")";
    }

    static String atom(int depth) {
        int kind = random.nextInt(100);
        if (kind < 24 && depth < 3)
            return group(depth);
        if (kind < 55)
            return literal();
        if (kind < 67)
            return characterClass(0);
        if (kind < 77)
            return namedClass();
        if (kind < 85)
            return chance(80) ? "." : wordOf("\\R \\R \\X");
        if (kind < 94)
            return wordOf("^ ^ $ $ \\A \\z \\Z \\G" + (isJava17 ? " \\b \\b \\B" : ""));
        if (groups == 0)
            return literal();
        return !names.isEmpty() && chance(50) ? "\\k<" + oneOf(names.toArray(new String[0])) + ">"
                                              : "\\" + (1 + random.nextInt(groups));
    }

    static String alternatives(int depth) {
        StringBuilder pattern = new StringBuilder();
        for (int count = chance(4) ? 0 : 1 + random.nextInt(3); count > 0; --count) {
            if (chance(depth == 0 ? 15 : 3))
                pattern.append("(?" + flags() + ")");
            pattern.append(atom(depth));
            if (chance(40))
                pattern.append(wordOf("? ? * * + + {2} {0,1} {0,2} {1,3} {2,} {0}"))
                    .append(oneOf("", "", "", "?", "+"));
            if (chance(1)) // Most of these make the pattern invalid.
                pattern.append(wordOf("* { {2} {,2} {2,1} } ( ) [ \\y \\E \\p{Nope} (?#a) (?P<a>)"));
        }
        return pattern + (chance(20) ? "|" + alternatives(depth) : "");
    }

    static String groupsOf(Matcher matcher) {
        StringBuilder result = new StringBuilder();
        for (int group = 0; group <= matcher.groupCount(); ++group)
            result.append("(" + matcher.start(group) + "," + matcher.end(group) + ")");
        return result + " ";
    }

    static String resultOf(Pattern pattern, String text) {
        StringBuilder result = new StringBuilder();
        for (Matcher matcher = pattern.matcher(text); matcher.find();)
            result.append(groupsOf(matcher));
        Matcher whole = pattern.matcher(text);
        return result + (whole.matches() ? "whole " + groupsOf(whole) : "");
    }

    static String quoted(String text) {
        StringBuilder json = new StringBuilder("\"");
        for (char c : text.toCharArray()) {
            boolean isPlain = c >= ' ' && c <= '~' && c != '"' && c != '\\';
            json.append(isPlain ? "" + c : "\\u" + Integer.toHexString(0x10000 + c).substring(1));
        }
        return json + "\"";
    }

    public static void main(String[] arguments) {
        random = new Random(Long.parseLong(arguments[0]));
        for (int left = Integer.parseInt(arguments[1]); left > 0;) {
            groups = 0;
            names.clear();
            String source = alternatives(0);
            List<String> line = new ArrayList<>(List.of(quoted(source)));
            try {
                Pattern pattern = Pattern.compile(source);
                // Most random texts do not match, so those that do are preferred.
                for (int attempt = 0; attempt < 100 && line.size() <= 2 * 12; ++attempt) {
                    String text = text(), result = resultOf(pattern, text);
                    if (attempt < 4 || !result.isEmpty())
                        line.addAll(List.of(quoted(text), quoted(result)));
                }
                --left;
            } catch (PatternSyntaxException invalid) {
                // The pattern stands alone.
            } catch (RuntimeException defectOfTheJdk) {
                continue;
            }
            System.out.println(line);
        }
    }
}
