// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The XML tree behind E4X objects, independent of QuickJS. Every object belongs to one XmlPool,
/// and thus to one script runtime and one thread at a time. Operations do not return errors; check
/// XmlPool::state() for exceeded limits.
///
/// A tree lives while an XmlRef refers to any of its nodes, so parent() is always valid. A subtree
/// without references is destroyed when it is removed.

#include "engine/model/diagnostics/diagnostic.h"
#include "engine/script/e4x/e4x_limits.h"
#include "engine/text/xml/lazy_xml.h"

#include <algorithm>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace millrace::e4x {

class XmlList;
class XmlListCache;
class XmlNode;
class XmlPool;
struct SharedXmlList;
struct SharedXmlNode;
struct SharedXmlTree;

/// An interned string. Equal strings in one pool are the same object.
struct XmlSymbol
{
    std::string text;
    size_t hash = 0;
    size_t uses = 0;
};

/// A reference-counting pointer to an XmlSymbol. May be null. Must not outlive the pool.
class XmlSymbolRef
{
public:
    XmlSymbolRef() = default;
    explicit XmlSymbolRef(XmlSymbol *symbol) : m_symbol(symbol) { use(); }
    XmlSymbolRef(const XmlSymbolRef &other) : m_symbol(other.m_symbol) { use(); }
    XmlSymbolRef(XmlSymbolRef &&other) noexcept : m_symbol(std::exchange(other.m_symbol, nullptr))
    {}
    XmlSymbolRef &operator=(XmlSymbolRef other) noexcept
    {
        std::swap(m_symbol, other.m_symbol);
        return *this;
    }
    ~XmlSymbolRef()
    {
        if (m_symbol)
            --m_symbol->uses;
    }

    explicit operator bool() const { return m_symbol; }
    bool operator==(const XmlSymbolRef &) const = default;
    std::string_view text() const
    {
        return m_symbol ? std::string_view(m_symbol->text) : std::string_view();
    }
    bool isEmpty() const { return text().empty(); }

private:
    void use()
    {
        if (m_symbol)
            ++m_symbol->uses;
    }

    XmlSymbol *m_symbol = nullptr;
};

/// The name of an element, an attribute or a processing instruction.
struct XmlName
{
    XmlSymbolRef local;
    XmlSymbolRef uri; ///< Empty for no namespace. Never null in a node.
    XmlSymbolRef prefix; ///< Empty for no prefix. If null, the writer chooses one.

    bool sameAs(const XmlName &other) const { return local == other.local && uri == other.uri; }
    std::string qualified() const;
};

/// A namespace declaration. An empty prefix declares the default namespace.
struct XmlNamespace
{
    XmlSymbolRef prefix;
    XmlSymbolRef uri;
};

enum class XmlKind : uint8_t { Element, Text, CData, Comment, Instruction, Attribute };

/// Connects a node to its counterpart for other pools; see shared_xml.h. The ancestors of a linked
/// node are linked too.
struct XmlLink
{
    explicit XmlLink(std::shared_ptr<SharedXmlTree> tree, std::shared_ptr<SharedXmlNode> node = {})
        : tree(std::move(tree)), node(std::move(node))
    {}

    const std::shared_ptr<SharedXmlTree> tree;
    std::shared_ptr<SharedXmlNode> node; ///< Null if only descendants are shared.
    uint64_t version = 0; ///< The version of `node` that this one reflects.
    uint64_t treeVersion = 0; ///< In a root: the version of `tree` that all nodes reflect.
    bool isChanged = false; ///< Whether this node or a descendant has an unpublished change.
    XmlNode *changedPart =
        nullptr; ///< With `isChanged`: the only part to publish, or null for all.
};

/// A node of any kind, created by XmlPool. Navigation functions return null if there is no such
/// node. An element that comes from an XmlView creates its children when they are first needed.
/// If the pool is over its memory limit by then, that throws std::bad_alloc and changes nothing.
class XmlNode
{
public:
    /// A change of which XmlListCache is told while the node is in its parent.
    enum class Move { Arrived, Leaving };

    XmlKind kind() const { return m_kind; }
    bool isElement() const { return m_kind == XmlKind::Element; }
    bool isText() const { return m_kind == XmlKind::Text || m_kind == XmlKind::CData; }
    bool isAttribute() const { return m_kind == XmlKind::Attribute; }

    const XmlName &name() const { return m_name; }
    void setName(XmlName name);
    /// Returns the text, which is empty for elements and valid until it is changed.
    std::string_view text() const
    {
        return m_storage == Storage::ShortText ? std::string_view(m_shortText, m_shortSize)
            : m_storage == Storage::LongText   ? std::string_view(m_longText.data, m_longText.size)
                                               : std::string_view();
    }
    void setText(std::string_view text); ///< Does not change an element.

    /// Returns the view that the element's children have yet to be created from, or null.
    const std::shared_ptr<const XmlView> *deferredView() const;
    /// Returns the content within deferredView(), which must not be null.
    XmlPart deferredPart() const { return {{m_deferred.data, m_deferred.size}, m_deferred.kind}; }
    /// Creates the deferred children, if any, regardless of the memory limit.
    void expand();

    /// Returns the element's originalValueAttribute, or null. It is not among the attributes, and
    /// any change to the element's content discards it.
    XmlSymbolRef originalValue() const
    {
        return m_extras ? m_extras->originalValue : XmlSymbolRef();
    }
    void setOriginalValue(XmlSymbolRef value)
    {
        if (m_extras || value)
            extras().originalValue = std::move(value);
    }

    /// Returns whether the parser dropped white space after this element that may separate words.
    /// Scripts do not see it as a node, but the markup of the parent has a space there.
    bool isFollowedBySpace() const { return m_isFollowedBySpace; }
    void setFollowedBySpace() { m_isFollowedBySpace = true; }

    XmlPool &pool() const { return m_pool; }
    XmlNode *parent() const { return m_parent; }
    XmlNode *previous() const { return m_previous; }
    XmlNode *next() const { return m_next; } ///< The next sibling or attribute.
    XmlNode *firstChild() const { return parts().firstChild; }
    XmlNode *lastChild() const { return parts().lastChild; }
    /// Attributes are sorted by name.
    XmlNode *firstAttribute() const
    {
        return m_storage == Storage::Parts ? m_parts.firstAttribute : nullptr;
    }
    XmlNode *root();
    /// This and indexInParent() take constant time near both ends and near the last result.
    XmlNode *childAt(int index) const;
    int childCount() const;
    int indexInParent() const; ///< -1 for a root or an attribute.
    int depth() const; ///< The number of ancestors.
    int height() const; ///< The number of element levels below this node.

    /// Inserts `child`, which must have no parent, before `before`, or at the end if that is null.
    void insert(XmlNode *child, XmlNode *before);
    /// Detaches the node. Destroys it unless an XmlRef refers to it or to a descendant.
    void remove();
    void removeChildren();

    XmlNode *attribute(const XmlName &name) const;
    void setAttribute(const XmlName &name, std::string_view value);
    void insertAttribute(XmlNode *attribute); ///< Keeps the attributes sorted.

    const std::vector<XmlNamespace> &declarations() const;
    void declare(const XmlNamespace &ns); ///< Replaces a declaration of the same prefix.
    void undeclare(const XmlSymbolRef &prefix);
    /// Returns the URI that this node or an ancestor binds to `prefix`, or null.
    XmlSymbolRef uriOfPrefix(const XmlSymbolRef &prefix) const;

    /// The JavaScript object for this node, which preserves its identity. Not owned.
    void *wrapper = nullptr;
    XmlLink *link() const { return m_extras ? m_extras->link.get() : nullptr; } ///< Mostly null.
    void setLink(std::unique_ptr<XmlLink> link) { extras().link = std::move(link); }

private:
    friend class XmlListCache;
    friend class XmlPool;
    friend class XmlRef;
    class Expander;
    struct Origin;

    enum class Storage : uint8_t { Parts, Deferred, ShortText, LongText };
    struct Parts
    {
        XmlNode *firstChild;
        XmlNode *lastChild;
        XmlNode *firstAttribute;
    };
    struct Deferred
    {
        const char *data;
        Origin *origin; ///< Counted.
        uint32_t size;
        uint8_t kind;
    };
    struct LongText
    {
        char *data; ///< Owned.
        size_t size;
    };

    /// What few nodes have. A large message has millions of nodes.
    struct Extras
    {
        std::vector<XmlNamespace> declarations;
        XmlSymbolRef originalValue;
        std::unique_ptr<XmlLink> link;
        /// In a node with many children: one whose index is known, or null, and their number.
        XmlNode *bookmark = nullptr;
        int bookmarkIndex = 0;
        int childCount = 0;
    };

    XmlNode(XmlPool &pool, XmlKind kind, XmlName &&name)
        : m_pool(pool), m_name(std::move(name)), m_kind(kind)
    {}
    ~XmlNode() { clearStorage(); }
    const Parts &parts() const
    {
        static constexpr Parts none = {};
        if (m_storage == Storage::Deferred) [[unlikely]]
            const_cast<XmlNode *>(this)->expandWithinLimit();
        return m_storage == Storage::Parts ? m_parts : none;
    }
    void expandWithinLimit();
    void defer(Origin *origin, XmlPart content);
    void storeText(std::string_view text);
    void clearStorage();
    void linkChild(XmlNode *child, XmlNode *before);
    void noteChange()
    {
        for (XmlNode *at = this, *part = nullptr; at && at->link(); part = at, at = at->m_parent) {
            XmlLink &own = *at->link();
            own.changedPart = !own.isChanged || own.changedPart == part ? part : nullptr;
            if (std::exchange(own.isChanged, true))
                return;
        }
    }
    Extras &extras() { return m_extras ? *m_extras : *(m_extras = std::make_unique<Extras>()); }
    void setBookmark(XmlNode *child, int index);
    void unlink();
    void shiftBookmark(const XmlNode &child, int change);
    void announce(Move move);
    XmlNode *addHandles(int64_t count);

    XmlPool &m_pool;
    XmlNode *m_parent = nullptr;
    XmlNode *m_previous = nullptr;
    XmlNode *m_next = nullptr;
    union { // Selected by m_storage.
        Parts m_parts = {};
        Deferred m_deferred;
        char m_shortText[sizeof(Parts)];
        LongText m_longText;
    };
    XmlName m_name;
    std::unique_ptr<Extras> m_extras;
    uint32_t m_handles = 0; ///< The number of XmlRefs to this node.
    uint32_t m_treeHandles = 0; ///< Likewise, with those to its attributes and descendants.
    XmlKind m_kind;
    Storage m_storage = Storage::Parts;
    uint8_t m_shortSize = 0;
    bool m_isFollowedBySpace = false;
    bool m_isCached = false; ///< Whether XmlListCache may have a search in this node.
};

/// A reference-counting pointer that keeps a node and its whole tree alive. May be null.
class XmlRef
{
public:
    XmlRef() = default;
    XmlRef(XmlNode *node);
    XmlRef(const XmlRef &other) : XmlRef(other.m_node) {}
    XmlRef(XmlRef &&other) noexcept : m_node(std::exchange(other.m_node, nullptr)) {}
    XmlRef &operator=(XmlRef other) noexcept
    {
        std::swap(m_node, other.m_node);
        return *this;
    }
    ~XmlRef();

    XmlNode *get() const { return m_node; }
    XmlNode *operator->() const { return m_node; }
    XmlNode &operator*() const { return *m_node; }
    explicit operator bool() const { return m_node; }

    /// Gives up the reference without decrementing the count. Pass the pointer to adopt() later.
    XmlNode *release() { return std::exchange(m_node, nullptr); }
    static XmlRef adopt(XmlNode *node)
    {
        XmlRef result;
        result.m_node = node;
        return result;
    }

private:
    XmlNode *m_node = nullptr;
};

/// Allocates the nodes and names of one runtime and enforces its E4xLimits. Deletes itself when the
/// last node and XmlPoolRef are gone.
class XmlPool
{
public:
    enum class State { Ok, OutOfMemory, Stopped };

    /// Creates a pool, which must be passed to an XmlPoolRef. `limits` must outlive the pool.
    static XmlPool &create(E4xLimits &limits) { return *new XmlPool(limits); }

    /// Returns a new node, which must be inserted into a tree or passed to an XmlRef.
    XmlNode *newNode(XmlKind kind, XmlName &&name = {}, std::string_view text = {});
    /// Like newNode(), for the root element of `view`.
    XmlNode *newDocument(std::shared_ptr<const XmlView> view);
    /// Returns a deep copy without a parent.
    XmlNode *copy(const XmlNode &node);
    XmlSymbolRef intern(std::string_view text);
    const XmlSymbolRef &empty() const { return m_empty; } ///< The empty string.
    const XmlSymbolRef &xmlUri() const { return m_xmlUri; } ///< The URI of the "xml" prefix.

    const E4xLimits &limits() const { return m_limits; }
    /// Unless this is Ok, long operations end early and their results are incomplete.
    State state() const { return m_state; }
    /// Clears the state and releases spare memory. Call it between runs.
    void reset();

    /// Releases the memory of a large tree that is gone.
    void trim();

    /// Returns whether any node or list of the pool is shared with other pools.
    bool sharesXml() const { return !sharedNodes.empty() || !sharedLists.empty(); }
    /// The pool's nodes and lists for shared ones. Not owned; they remove themselves.
    std::unordered_map<const SharedXmlNode *, XmlNode *> sharedNodes;
    std::unordered_map<const SharedXmlList *, XmlList *> sharedLists;
    XmlListCache *listCache = nullptr; ///< Set while one exists for this pool.

    /// Says what OIE would do instead of the operation in progress, if `notesDifferences` is set.
    void noteDifference(DiagnosticCode code, const QStringList &arguments = {})
    {
        if (!notesDifferences)
            return;
        if (Diagnostic note = diagnostic(code, arguments);
            std::ranges::count(differences, note) == 0)
            differences.push_back(std::move(note));
    }
    bool notesDifferences = false;
    /// Waits for the end of the operation, because finding the script's line can free nodes.
    std::vector<Diagnostic> differences;

private:
    friend class XmlNode;
    friend class XmlRef;
    friend class XmlPoolRef;
    union Slot;

    explicit XmlPool(E4xLimits &limits);
    ~XmlPool();
    void use() { ++m_users; }
    void release();
    void destroy(XmlNode *top); ///< Destroys a subtree that has no parent.
    void free(XmlNode *node);
    void grow();
    void rehash(size_t size);
    void count(size_t bytes);
    void uncount(size_t bytes) { m_limits.bytes -= bytes; }

    E4xLimits &m_limits;
    State m_state = State::Ok;
    size_t m_users = 0; ///< The number of nodes and XmlPoolRefs.
    size_t m_nodes = 0;
    unsigned m_sincePoll = 0;
    std::vector<std::unique_ptr<Slot[]>> m_slabs;
    Slot *m_free = nullptr;
    std::vector<XmlSymbol *> m_symbols; ///< Open addressing. The size is a power of two.
    size_t m_symbolCount = 0;
    XmlSymbolRef m_empty;
    XmlSymbolRef m_xmlUri;
};

/// Keeps an XmlPool alive.
class XmlPoolRef
{
public:
    explicit XmlPoolRef(XmlPool &pool) : m_pool(&pool) { pool.use(); }
    XmlPoolRef(const XmlPoolRef &) = delete;
    XmlPoolRef &operator=(const XmlPoolRef &) = delete;
    ~XmlPoolRef() { m_pool->release(); }

    XmlPool &operator*() const { return *m_pool; }
    XmlPool *operator->() const { return m_pool; }

private:
    XmlPool *m_pool;
};

} // namespace millrace::e4x
